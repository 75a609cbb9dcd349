package io.sentinelha.cli.init;

import static io.sentinelha.cli.init.ReplacementStep.FINISH;
import static io.sentinelha.cli.init.ReplacementStep.SWITCH;
import static io.sentinelha.cli.init.ReplacementStep.TRUST;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.resp.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Replaces a group's certificate authority. No step needs the old authority's key. */
record AuthorityReplacement(GroupPlan plan, GroupDirectory directory) implements Replacement {

  static final String OPTION = "--replace-authority";

  @Override
  public String option() {
    return OPTION;
  }

  private CertificateAuthority authority() {
    return new CertificateAuthority(directory);
  }

  /** It exists from the first step until the last. */
  private Path nextCertificate() {
    return directory.secretFile(GroupDirectory.NEXT_AUTHORITY);
  }

  /** The second step renames it to the authority's key. */
  private Path nextKey() {
    return directory.secretFile("next-ca.key");
  }

  /** If the new key is lost too, the replacement starts again. */
  @Override
  public ReplacementStep reached() throws IOException, GeneralSecurityException {
    if (!Files.exists(nextCertificate())) {
      return FINISH;
    }
    X509Certificate next = next();
    if (CertificateAuthority.isKeyOf(next, authority().keyFile())) {
      return SWITCH;
    }
    return CertificateAuthority.isKeyOf(next, nextKey()) ? TRUST : FINISH;
  }

  private X509Certificate next() throws IOException, GeneralSecurityException {
    return CertificateAuthority.read(nextCertificate()).get(0);
  }

  @Override
  public void requireInOrder(ReplacementStep step) throws IOException, GeneralSecurityException {
    Replacement.super.requireInOrder(step);
    if (step == SWITCH && !authority().trusted().contains(next())) {
      throw interrupted(TRUST);
    }
    if (step == FINISH && reached() == SWITCH && !hostsToRenew().isEmpty()) {
      throw interrupted(SWITCH);
    }
    if (step == FINISH && reached() == FINISH) {
      requireUsableAuthority(Instant.now());
      String subject = authority().issuer().orElseThrow().getSubjectX500Principal().getName();
      boolean isOriginal = subject.endsWith(" " + plan.id());
      if (isOriginal || Files.exists(nextCertificate())) {
        throw outOfOrder(FINISH);
      }
    }
  }

  /** Those without a certificate from the directory's key; none while that key is lost. */
  List<Host> hostsToRenew() throws IOException, GeneralSecurityException {
    List<Host> hosts = new ArrayList<>();
    for (Host host : authority().issuer().isPresent() ? plan.hosts() : List.<Host>of()) {
      if (!authority().hasIssued(directory.machine(host))) {
        hosts.add(host);
      }
    }
    return hosts;
  }

  private CommandFailedException interrupted(ReplacementStep step) {
    return new CommandFailedException(
        "nothing was changed: the last step is incomplete, so repeat it: " + command(step));
  }

  /** A process does not show whom it trusts, so only the last step has a check. */
  @Override
  public void checkGroup(ReplacementStep step) throws IOException, GeneralSecurityException {
    if (step == FINISH && reached() == SWITCH) {
      new RunningGroup(plan, directory).requireCertificatesFrom(nextCertificate(), command(SWITCH));
    }
  }

  @Override
  public void take(ReplacementStep step) throws IOException, GeneralSecurityException {
    ReplacementStep reached = reached();
    if (step == TRUST) {
      List<X509Certificate> trusted = new ArrayList<>(authority().trusted());
      if (reached == FINISH) {
        // Some libraries look an issuer up by its name alone, so the two must differ.
        String name = plan.id() + "-" + GroupDirectory.randomHex(2);
        authority().create(name, nextKey(), nextCertificate());
      }
      trusted.add(next());
      authority().trust(trusted.stream().distinct().toList());
    } else if (step == SWITCH && reached == TRUST) {
      AtomicFile.commit(nextKey(), authority().keyFile());
    } else if (step == FINISH && reached == SWITCH) {
      authority().trust(List.of(next()));
      Files.delete(nextCertificate());
    }
  }

  @Override
  public List<String> explain(ReplacementStep step) {
    String file = authority().certificateFile().toString();
    List<String> others =
        List.of(
            "Give that file to all applications, to every copy of the profile, and to proxies on"
                + " other machines.",
            "If another group has a link to this one, repeat its 'sentinel init --source', and"
                + " install the result.");
    return switch (step) {
      case TRUST -> concat(file + " now has both the old and the new authority.", others);
      case SWITCH ->
          List.of(
              "The new authority has issued these certificates, and the old key is deleted.",
              "Once they are installed, clients need the " + file + " of the last step.");
      case FINISH ->
          concat(
              file + " now has only the new authority. Earlier copies still trust the old key.",
              others);
    };
  }

  private static List<String> concat(String first, List<String> rest) {
    return Stream.concat(Stream.of(first), rest.stream()).toList();
  }

  /** A warning if the authority ends before a certificate that it issues now. */
  Optional<String> expiry(Instant now) throws IOException, GeneralSecurityException {
    Optional<Instant> end =
        authority()
            .issuer()
            .map(issuer -> issuer.getNotAfter().toInstant())
            .filter(now.plus(Duration.ofDays(CertificateAuthority.NODE_DAYS))::isAfter);
    if (end.isEmpty()) {
      return Optional.empty();
    }
    String next = command(reached().next());
    return Optional.of(
        now.isAfter(end.get())
            ? ("the certificate authority has expired at %s, so no new connection works. Replace"
                    + " it, install only the second step, and then restart the servers. Run: %s")
                .formatted(end.get(), next)
            : ("the certificate authority expires at %s, and all its certificates with it. To"
                    + " replace it, run: %s")
                .formatted(end.get(), next));
  }

  /** Fails before anything is written, if no certificate could be issued that works. */
  void requireUsableAuthority(Instant now) throws IOException, GeneralSecurityException {
    Optional<X509Certificate> issuer = authority().issuer();
    if (issuer.isEmpty()) {
      throw new CommandFailedException(
          "%s is missing, or is not the key of %s. Restore it, or replace the authority: %s"
              .formatted(
                  authority().keyFile(), authority().certificateFile(), command(reached().next())));
    }
    if (now.isAfter(issuer.get().getNotAfter().toInstant())) {
      throw new CommandFailedException(expiry(now).orElseThrow());
    }
  }
}
