package io.sentinelha.resp.config;

import java.io.IOException;

/** The configuration file that a server was started with, as CONFIG REWRITE needs it. */
public interface ConfigStore {

  /** For a server that was started without a file. */
  ConfigStore NONE =
      new ConfigStore() {
        @Override
        public String path() {
          return "";
        }

        @Override
        public void rewrite(Settings settings) {
          throw new IllegalStateException("no file");
        }
      };

  /** The file's path; empty if there is no file. */
  String path();

  /** Writes the current settings into the file, preserving comments and order. */
  void rewrite(Settings settings) throws IOException;
}
