package io.sentinelha.resp.lines;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Extracts a short reason, such as "permission denied", from an I/O exception. */
public final class IoReason {

  private IoReason() {}

  /** The error for a file that cannot be read, worded to follow its name. */
  public static String unreadable(IOException e) {
    return "cannot be read (" + of(e) + ")";
  }

  public static String of(IOException e) {
    if (e instanceof NoSuchFileException) {
      return "no such file or directory";
    }
    if (e instanceof AccessDeniedException) {
      return "permission denied";
    }
    if (e instanceof FileSystemException fs && fs.getReason() != null) {
      return fs.getReason();
    }
    String message = e.getMessage();
    return message == null ? e.getClass().getSimpleName() : message;
  }
}
