import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/**
 * A build step that converts a package in a jar to the class file format of Java 8, which adds
 * stack maps to the same code.
 *
 * <p>picocli is compiled for Java 5. The JVM leaves such classes out of a class data archive, so
 * every command would have to unpack and verify them again.
 */
final class UpgradeClassFiles {

  private static final int MAJOR_VERSION_OFFSET = 6;

  private UpgradeClassFiles() {}

  /** Takes the jar, and the package's directory in it. */
  public static void main(String[] args) throws IOException {
    Path jar = Path.of(args[0]);
    try (FileSystem content = FileSystems.newFileSystem(jar);
        URLClassLoader types = new URLClassLoader(new URL[] {jar.toUri().toURL()});
        Stream<Path> files = Files.walk(content.getPath(args[1]))) {
      for (Path file : files.filter(f -> f.toString().endsWith(".class")).sorted().toList()) {
        ClassReader old = new ClassReader(Files.readAllBytes(file));
        if (old.readUnsignedShort(MAJOR_VERSION_OFFSET) < Opcodes.V1_8) {
          FileTime time = Files.getLastModifiedTime(file);
          Files.write(file, upgrade(old, types));
          Files.setLastModifiedTime(file, time); // Keeps the build reproducible.
        }
      }
    }
  }

  private static byte[] upgrade(ClassReader old, ClassLoader types) {
    ClassWriter writer =
        new ClassWriter(ClassWriter.COMPUTE_FRAMES) {
          @Override
          protected ClassLoader getClassLoader() {
            return types;
          }
        };
    old.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public void visit(
              int version, int access, String name, String generic, String base, String[] others) {
            super.visit(Opcodes.V1_8, access, name, generic, base, others);
          }
        },
        0);
    return writer.toByteArray();
  }
}
