package io.sentinelha.cli.init;

import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.resp.file.BoundedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Writes a group's files, in an order that lets an interrupted run be repeated. */
record GroupWriter(GroupPlan plan, GroupDirectory directory, Consumer<String> progress) {

  void createSecrets(boolean hasDefaultUser) throws IOException, GeneralSecurityException {
    directory.createSecrets(hasDefaultUser);
    if (plan.tls()) {
      new CertificateAuthority(directory).createIfMissing(plan);
    }
    Files.deleteIfExists(directory.profile());
  }

  /** Replaces the link's files among the secrets, from where every machine gets them. */
  void saveLink(Map<String, String> files) throws IOException {
    for (String name :
        Stream.concat(Stream.of(LinkOptions.PASSWORD), LinkOptions.FILES.stream()).toList()) {
      String text = files.get(name);
      if (text == null) {
        Files.deleteIfExists(directory.secretFile(name));
      } else {
        GroupDirectory.write(directory.secretFile(name), text);
      }
    }
  }

  /**
   * Brings the directories of these hosts up to date.
   *
   * @param renewed those that get a new certificate
   * @param machines those that also get their configuration
   * @param hasNewTrust whether the others get the trusted authorities too
   */
  void write(List<Host> hosts, List<Host> renewed, List<MachineFiles> machines, boolean hasNewTrust)
      throws IOException, GeneralSecurityException {
    CertificateAuthority authority = new CertificateAuthority(directory);
    for (Host host : hosts) {
      Path target = directory.machine(host);
      progress.accept("Writing " + target);
      GroupDirectory.createDirectory(target);
      updateScript(target);
      updateHelloSecret(target);
      if (plan.tls() && (hasNewTrust || renewed.contains(host))) {
        replace(target, "ca.crt", BoundedFiles.text(authority.certificateFile()));
        if (renewed.contains(host)) {
          listAsChanged(target, CertificateAuthority.NODE_CERTIFICATE);
          authority.issue(host, plan.certificateNames(), target);
        }
      }
    }
    for (Host host : directory.hasLink() ? plan.hosts() : List.<Host>of()) {
      copyLink(host);
    }
    for (MachineFiles machine : machines) {
      for (Map.Entry<String, String> file : machine.all().entrySet()) {
        GroupDirectory.write(
            directory.machine(machine.host()).resolve(file.getKey()), file.getValue());
      }
    }
    GroupDirectory.write(directory.profile(), profile());
    directory.writePlan(plan);
  }

  private void updateHelloSecret(Path machine) throws IOException {
    HelloSecret secret = new HelloSecret(directory);
    Path config = machine.resolve(MachineFiles.SUPERVISOR_CONFIG);
    if (secret.exists() && Files.exists(config)) {
      GroupDirectory.write(config, secret.update(BoundedFiles.text(config)));
    }
  }

  private static void replace(Path machine, String name, String text) throws IOException {
    Path file = machine.resolve(name);
    if (!Files.exists(file) || !BoundedFiles.text(file).equals(text)) {
      listAsChanged(machine, name);
      GroupDirectory.write(file, text);
    }
  }

  /** For the script on a machine that has no checksum of what it got earlier. */
  static void listAsChanged(Path machine, String name) throws IOException {
    Path list = machine.resolve("changed");
    String names = Files.exists(list) ? BoundedFiles.text(list) : "";
    if (Files.exists(machine.resolve(MachineFiles.SCRIPT))
        && names.lines().noneMatch(name::equals)) {
      GroupDirectory.write(list, names + name + "\n");
    }
  }

  /** That of an earlier release lacks steps, and replaces files that init has not changed. */
  static void updateScript(Path machine) throws IOException {
    Path script = machine.resolve(MachineFiles.SCRIPT);
    if (Files.exists(script)) {
      GroupDirectory.write(script, MachineFiles.updatedScript(BoundedFiles.text(script)));
    }
  }

  private void copyLink(Host host) throws IOException {
    Path machine = directory.machine(host);
    GroupDirectory.createDirectory(machine);
    updateScript(machine);
    for (String name : LinkOptions.FILES) {
      if (Files.exists(directory.secretFile(name))) {
        replace(machine, name, BoundedFiles.text(directory.secretFile(name)));
      } else {
        Files.deleteIfExists(machine.resolve(name));
      }
    }
  }

  /** Of an existing profile, which the operator may have edited, only the supervisors change. */
  private String profile() throws IOException {
    String supervisors = "supervisors " + plan.supervisors();
    if (Files.exists(directory.profile())) {
      return BoundedFiles.text(directory.profile())
          .replaceFirst("(?m)^supervisors .*", supervisors);
    }
    String user = StandardUser.ADMIN.userName();
    String password = MachineFiles.quote(directory.secret(user));
    return String.join(
            "\n",
            supervisors,
            "user " + user,
            "password " + password,
            "server-user " + user,
            "server-password " + password)
        + (plan.tls() ? "\ncacert ca.crt\n" : "\n");
  }
}
