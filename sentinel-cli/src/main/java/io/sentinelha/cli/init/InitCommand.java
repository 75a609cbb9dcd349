package io.sentinelha.cli.init;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.ResultPrinter;
import io.sentinelha.cli.init.GroupPlan.Level;
import io.sentinelha.cli.init.GroupPlan.Server;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code init} command: writes the files of a new group, or of a further machine. */
@Command(
    name = "init",
    description = {
      "Writes the files for a new group with TLS, users and a proxy.",
      "",
      "DIR gets a directory for each machine, with its configuration, its certificate and a script"
          + " that installs them; the secrets; and a profile for the other commands. No machine is"
          + " changed: the command prints what to run.",
      "",
      "A later run adds machines, with the same authority and secrets. It asks the running group"
          + " for its master, and checks the saved secrets."
    },
    parameterListHeading = "%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:success",
      "1:failed; the reason is on standard error",
      "2:invalid command line",
      "4:the running group, or the source, cannot be reached",
      "7:the running group rejects a saved secret, or the source its profile's login"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  sentinel init orders --hosts 10.0.0.1,10.0.0.2,10.0.0.3",
      "  sentinel init locks --hosts db1,db2,db3 --write-safety lossless",
      "  sentinel init orders --hosts 10.0.0.4 --remove 10.0.0.3",
      "  sentinel init orders --hosts db1,db2,db3 --source old:6379 --source-profile old.profile",
      "  sentinel init orders --renew --cert-name redis.example.com",
      "  sentinel init orders --replace-authority trust"
    })
public final class InitCommand implements Callable<Integer> {

  static final String LOOPBACK = "127.0.0.1";

  private static final int MIN_HOSTS = 3;

  @Spec private CommandSpec spec;

  @Option(names = "--help", usageHelp = true, description = "Show this help.")
  @SuppressWarnings("UnusedVariable") // Read by picocli.
  private boolean help;

  @Parameters(paramLabel = "DIR", description = "A new directory, or that of an earlier run.")
  private Path root = Path.of("");

  @Option(
      names = "--hosts",
      paramLabel = "HOST",
      split = ",",
      description = "The machines' IP addresses or host names; at least three in the first run.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--master-host",
      paramLabel = "HOST",
      description =
          "The master's machine (default: the first one). A later run with this option does not"
              + " contact the group.")
  private Optional<String> masterHost = Optional.empty();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "The master's name (default: mymaster).")
  private Optional<String> name = Optional.empty();

  @Option(
      names = "--server",
      paramLabel = "SERVER",
      description = "redis (default), valkey, or bundled for a lossless group.")
  private Optional<Server> server = Optional.empty();

  @Option(
      names = {"--write-safety", "--level"},
      paramLabel = "LEVEL",
      description = "none, guarded (default), or with the bundled server lossless or linearizable.")
  private Optional<Level> level = Optional.empty();

  @Option(names = "--no-tls", description = "Do not encrypt connections.")
  private boolean noTls;

  @Option(names = "--no-proxy", description = "Run no proxy on the machines.")
  private boolean noProxy;

  @Option(
      names = "--default-user",
      description =
          "For applications that send only a password: give the user 'default' a password, and the"
              + " rights of 'app'.")
  private boolean hasDefaultUser;

  @Option(
      names = "--plain-proxy",
      description =
          "For applications without TLS: let each proxy also listen unencrypted on "
              + LOOPBACK
              + ":"
              + GroupPlan.PLAIN_PROXY_PORT
              + ".")
  private boolean plainProxy;

  @Option(
      names = "--cert-name",
      paramLabel = "HOST",
      split = ",",
      description =
          "A further host name or IP address for all certificates, such as a balancer's. In a"
              + " later run, add --renew.")
  private List<String> certificateNames = new ArrayList<>();

  @Option(
      names = "--metrics-bind",
      paramLabel = "IP",
      description = "Listen address of the metrics and the status page (default: 127.0.0.1).")
  private Optional<String> metricsBind = Optional.empty();

  @Option(
      names = "--remove",
      paramLabel = "HOST",
      split = ",",
      description = "Leave a retired machine out of the profile and of new files.")
  private List<String> retired = new ArrayList<>();

  @Option(
      names = "--renew",
      description =
          "Issue new certificates for all machines, valid for "
              + CertificateAuthority.NODE_DAYS
              + " days.")
  private boolean renews;

  @Option(
      names = AuthorityReplacement.OPTION,
      paramLabel = "STEP",
      description =
          "Replace the certificate authority without an outage, in three runs: trust (both"
              + " authorities), switch (to new certificates) and finish (drop the old authority).")
  private Optional<ReplacementStep> authorityStep = Optional.empty();

  @Option(
      names = HelloSecret.OPTION,
      paramLabel = "STEP",
      description =
          "Replace the secret that authenticates the supervisors' hellos, in the same three runs."
              + " For a group that has none, trust and finish create the first.")
  private Optional<ReplacementStep> helloStep = Optional.empty();

  @Option(
      names = "--force",
      description =
          "With --replace-authority finish: do not check the running group's certificates.")
  private boolean isForced;

  @Mixin private LinkOptions linkOptions = new LinkOptions();

  @Option(names = "--dry-run", description = "Check and describe, but write nothing.")
  private boolean isDryRun;

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  @Override
  public Integer call() {
    try {
      run(new GroupDirectory(root));
      return 0;
    } catch (IOException e) {
      String file = e instanceof FileSystemException failure ? failure.getFile() : root.toString();
      throw new CommandFailedException(
          "cannot use " + file + " (" + IoReason.of(e) + "); correct that, and run this again");
    } catch (GeneralSecurityException e) {
      throw new CommandFailedException(
          "cannot use the authority in "
              + root
              + " ("
              + e.getMessage()
              + "); restore that file. Every machine has a copy of ca.crt");
    }
  }

  private void run(GroupDirectory directory) throws IOException, GeneralSecurityException {
    Optional<GroupPlan> saved = directory.readPlan();
    GroupPlan plan = saved.map(earlier -> extend(earlier, directory)).orElseGet(this::newPlan);
    Map<String, String> link = link(plan, directory);
    Map<Replacement, ReplacementStep> steps = replacements(plan, saved.isEmpty(), directory);
    boolean changesAll = renews || !link.isEmpty() || !steps.isEmpty();
    List<Host> missing =
        plan.hosts().stream()
            .filter(host -> changesAll || parse(hosts).contains(host))
            .filter(
                host ->
                    saved.filter(earlier -> earlier.hosts().contains(host)).isEmpty()
                        || !Files.exists(directory.machine(host).resolve(MachineFiles.SCRIPT)))
            .toList();
    AuthorityReplacement authority = new AuthorityReplacement(plan, directory);
    boolean hasAuthority = saved.isPresent() && plan.tls();
    if (hasAuthority && authorityStep.isEmpty() && (renews || !missing.isEmpty())) {
      authority.requireUsableAuthority(Instant.now());
    }
    List<MachineFiles> machines = new ArrayList<>();
    if (!missing.isEmpty()) {
      boolean onlyUpdates = renews || !steps.isEmpty();
      Host master = master(plan, saved.isEmpty(), directory, onlyUpdates ? List.of() : missing);
      missing.forEach(host -> machines.add(new MachineFiles(plan, directory, host, master)));
    }
    List<Host> changed = changesAll ? plan.hosts() : missing;
    List<String> warnings = new ArrayList<>();
    if (!isDryRun) {
      GroupWriter writer = new GroupWriter(plan, directory, this::progress);
      if (saved.isEmpty()) {
        writer.createSecrets(hasDefaultUser);
      }
      if (!link.isEmpty()) {
        writer.saveLink(link);
      }
      for (Map.Entry<Replacement, ReplacementStep> step : steps.entrySet()) {
        step.getKey().take(step.getValue());
      }
      List<Host> renewed =
          authorityStep.isPresent() ? authority.hostsToRenew() : renews ? plan.hosts() : missing;
      writer.write(changed, renewed, machines);
      linkOptions.addUser(plan, directory, this::progress).ifPresent(warnings::add);
      if (!link.isEmpty() || !missing.isEmpty()) {
        warnings.addAll(LinkOptions.warnings(directory));
      }
    }
    if (hasAuthority) {
      authority.expiry(Instant.now()).ifPresent(warnings::add);
      if (authorityStep.isEmpty()) {
        authority.reminder().ifPresent(warnings::add);
      }
    }
    if (helloStep.isEmpty()) {
      new HelloSecret(directory).reminder().ifPresent(warnings::add);
    }
    boolean reloads = saved.isPresent() && (renews || authorityStep.isPresent());
    print(
        new NextSteps(
            plan,
            directory,
            changed,
            reloads,
            !link.isEmpty(),
            linkOptions.userCommand(directory, link)),
        new ReplacementGuide(steps),
        warnings);
  }

  /** The steps that the options ask for. All are checked before any is taken. */
  private Map<Replacement, ReplacementStep> replacements(
      GroupPlan plan, boolean isNew, GroupDirectory directory)
      throws IOException, GeneralSecurityException {
    Map<Replacement, ReplacementStep> steps = new LinkedHashMap<>();
    authorityStep.ifPresent(step -> steps.put(new AuthorityReplacement(plan, directory), step));
    helloStep.ifPresent(step -> steps.put(new HelloSecret(directory), step));
    for (Map.Entry<Replacement, ReplacementStep> step : steps.entrySet()) {
      Replacement replacement = step.getKey();
      if (isNew || renews || !hosts.isEmpty() || linkOptions.isGiven()) {
        throw usageError(
            replacement.option()
                + " needs the directory of an earlier run, and no --hosts, --renew or --source");
      }
      replacement.requireInOrder(step.getValue());
      if (!isForced) {
        replacement.checkGroup(step.getValue());
      }
    }
    return steps;
  }

  private Map<String, String> link(GroupPlan plan, GroupDirectory directory) throws IOException {
    try {
      return linkOptions.files(plan, directory);
    } catch (IllegalArgumentException e) {
      throw usageError(String.valueOf(e.getMessage()));
    }
  }

  private GroupPlan newPlan() {
    List<Host> given = parse(hosts);
    if (given.size() < MIN_HOSTS || !retired.isEmpty()) {
      throw usageError(
          root + " has no group yet: give --hosts with at least three machines, and no --remove");
    }
    Level safety =
        level.orElse(server.equals(Optional.of(Server.BUNDLED)) ? Level.LOSSLESS : Level.GUARDED);
    Server kind = server.orElse(safety.isLossless() ? Server.BUNDLED : Server.REDIS);
    if (safety.isLossless() != (kind == Server.BUNDLED)) {
      throw usageError(
          safety.isLossless()
              ? "--write-safety " + safety + " needs --server bundled"
              : "--server bundled needs --write-safety lossless or linearizable, because its"
                  + " service cannot save a new role");
    }
    if (!name.orElse("mymaster").matches("\\w[\\w.-]{0,63}")) {
      throw usageError("--name takes up to 64 letters, digits, '.', '_' and '-'");
    }
    String bind = metricsBind.orElse(LOOPBACK);
    if (!bind.matches("[\\w.:]+") || IpLiteral.canonical(bind).isEmpty()) {
      throw usageError("--metrics-bind must be an IP address, such as 0.0.0.0");
    }
    return checked(
        new GroupPlan(
            GroupDirectory.randomHex(4),
            name.orElse("mymaster"),
            kind,
            safety,
            !noTls,
            !noProxy,
            plainProxy,
            bind,
            given.size() / 2 + 1,
            given,
            withNewNames(List.of())));
  }

  private GroupPlan extend(GroupPlan saved, GroupDirectory directory) {
    requireUnchanged("--name", name, saved.name());
    requireUnchanged("--server", server, saved.server());
    requireUnchanged("--write-safety", level, saved.level());
    requireUnchanged("--metrics-bind", metricsBind, saved.metricsBind());
    if (noTls) {
      requireUnchanged("--no-tls", Optional.of(false), saved.tls());
    }
    if (noProxy) {
      requireUnchanged("--no-proxy", Optional.of(false), saved.proxy());
    }
    if ((hasDefaultUser && !directory.hasDefaultUser()) || (plainProxy && !saved.plainProxy())) {
      throw usageError(
          "init cannot add --default-user or --plain-proxy to the group in "
              + root
              + ", because it changes no installed machine: see 'Add them to a running group' in"
              + " docs/security.md");
    }
    List<Host> names = withNewNames(saved.certificateNames());
    if (!renews && saved.tls() && !names.equals(saved.certificateNames())) {
      throw usageError("a new --cert-name needs new certificates on all machines: add --renew");
    }
    List<Host> all =
        Stream.concat(saved.hosts().stream(), parse(hosts).stream())
            .distinct()
            .filter(host -> !parse(retired).contains(host))
            .toList();
    if (all.size() < MIN_HOSTS) {
      throw usageError("fewer than three machines would remain: add the replacement with --hosts");
    }
    return checked(saved.with(all, names));
  }

  /** Earlier names stay, because clients may depend on them. */
  private List<Host> withNewNames(List<Host> earlier) {
    try {
      Stream<Host> given =
          certificateNames.stream()
              .filter(text -> !text.equalsIgnoreCase("localhost") && !text.equals(LOOPBACK))
              .map(Host::parse);
      return Stream.concat(earlier.stream(), given).distinct().toList();
    } catch (IllegalArgumentException e) {
      throw usageError("--cert-name: " + e.getMessage());
    }
  }

  private <T> void requireUnchanged(String option, Optional<T> given, T saved) {
    if (given.isPresent() && !given.get().equals(saved)) {
      throw usageError(
          option + " differs from the group in " + root + ": omit it, or name a new directory");
    }
  }

  private GroupPlan checked(GroupPlan plan) {
    if (plan.hosts().stream().map(Host::isName).distinct().count() > 1) {
      throw usageError("give all machines as host names, or all as IP addresses");
    }
    if (renews && !plan.tls()) {
      throw usageError("--renew needs a group with TLS");
    }
    if (authorityStep.isPresent() && !plan.tls()) {
      throw usageError(AuthorityReplacement.OPTION + " needs a group with TLS");
    }
    if (!plan.certificateNames().isEmpty() && !plan.tls()) {
      throw usageError("--cert-name needs a group with TLS");
    }
    if (plan.plainProxy() && !(plan.tls() && plan.proxy())) {
      throw usageError("--plain-proxy needs a group with TLS and proxies");
    }
    return plan;
  }

  private List<Host> parse(List<String> texts) {
    List<Host> parsed = new ArrayList<>();
    for (String text : texts) {
      try {
        Host host = Host.parse(text);
        if (parsed.contains(host)) {
          throw usageError(host + " is given twice");
        }
        if (GroupDirectory.RESERVED.contains(host.directoryName())) {
          throw usageError(host + " is also the name of a file in DIR: add the machine's domain");
        }
        parsed.add(host);
      } catch (IllegalArgumentException e) {
        throw usageError(String.valueOf(e.getMessage()));
      }
    }
    return parsed;
  }

  private Host master(GroupPlan plan, boolean isNew, GroupDirectory directory, List<Host> missing)
      throws IOException {
    if (masterHost.isPresent()) {
      Host named = parse(List.of(masterHost.get())).get(0);
      if (!plan.hosts().contains(named)) {
        throw usageError("--master-host must be one of the group's machines: " + plan.hosts());
      }
      return named;
    }
    if (isNew) {
      return plan.hosts().get(0);
    }
    Host current = new RunningGroup(plan, directory).master();
    if (missing.contains(current) || !plan.hosts().contains(current)) {
      throw new CommandFailedException(
          current + " is the master: run 'sentinel switchover " + plan.name() + "' first");
    }
    return current;
  }

  private void progress(String text) {
    if (!json) {
      out().println(text);
      out().flush();
    }
  }

  private void print(NextSteps steps, ReplacementGuide guide, List<String> warnings)
      throws IOException, GeneralSecurityException {
    printResult(steps, guide);
    out().flush();
    // Last, so that the instructions do not scroll them away.
    PrintWriter err = spec.commandLine().getErr();
    warnings.forEach(warning -> err.println("warning: " + warning));
    err.flush();
  }

  private void printResult(NextSteps steps, ReplacementGuide guide)
      throws IOException, GeneralSecurityException {
    GroupPlan plan = steps.plan();
    if (json) {
      ResultPrinter.json(
          out(),
          "Init",
          Map.of(
              "name",
              plan.name(),
              "server",
              plan.server().toString(),
              "writeSafety",
              plan.level().toString(),
              "dryRun",
              isDryRun,
              "hosts",
              plan.hosts().stream().map(Host::text).toList(),
              "written",
              steps.machines().stream().map(Host::text).toList(),
              "profile",
              steps.directory().profile().toString(),
              "install",
              steps.installCommands(),
              "check",
              steps.checkCommands(),
              "next",
              isDryRun ? List.of() : guide.nextCommands()));
      return;
    }
    ResultPrinter.line(
        out(),
        "%s: %s machines, server %s, write-safety %s, %s, %s",
        plan.name(),
        plan.hosts().size(),
        plan.server(),
        plan.level(),
        plan.tls() ? "TLS" : "no TLS",
        plan.proxy() ? "proxy" : "no proxy");
    if (isDryRun) {
      steps.machines().forEach(host -> progress("Would write " + steps.directory().machine(host)));
      return;
    }
    if (!guide.taken().isEmpty()) {
      guide.print(out(), steps);
      return;
    }
    if (steps.machines().isEmpty()) {
      progress("No machine is new. To write a machine's files again, first delete its directory.");
    }
    steps.print(out());
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }

  private ParameterException usageError(String text) {
    return new ParameterException(spec.commandLine(), text);
  }
}
