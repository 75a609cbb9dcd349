package io.sentinelha.cli.init;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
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
      "Writes the files for a new lossless group with TLS, users and a proxy.",
      "",
      "DIR gets a directory for each machine, with its configuration, its certificate and a script"
          + " that installs them; the secrets; and a profile for the other commands. No machine is"
          + " changed: the command prints what to run.",
      "",
      "A later run adds machines, with the same authority and secrets. It asks the running group"
          + " for its master, users and settings, and checks the saved secrets. With another --write-safety, it changes the running group."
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
      "  sentinel init jobs --hosts db1,db2,db3 --server valkey --write-safety guarded",
      "  sentinel init orders --proxy-hosts web1,web2",
      "  sentinel init orders --hosts 10.0.0.4 --remove 10.0.0.3",
      "  sentinel init orders --hosts db1,db2,db3 --source old:6379 --source-profile old.profile",
      "  sentinel init orders --renew --cert-name redis.example.com",
      "  sentinel init orders --replace-authority trust"
    })
public final class InitCommand implements Callable<Integer> {

  static final String LOOPBACK = "127.0.0.1";

  @Spec private CommandSpec spec;

  @Option(names = "--help", usageHelp = true, description = "Show this help.")
  @SuppressWarnings("UnusedVariable") // Read by picocli.
  private boolean help;

  @Parameters(paramLabel = "DIR", description = "A new directory, or that of an earlier run.")
  private Path root = Path.of("");

  @Mixin private PlanOptions options = new PlanOptions();

  @Option(
      names = "--master-host",
      paramLabel = "HOST",
      description =
          "The master's machine (default: the first one). A later run with this option does not"
              + " contact the group.")
  private Optional<String> masterHost = Optional.empty();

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
    GroupPlan plan =
        saved
            .map(earlier -> options.extend(earlier, directory))
            .orElseGet(() -> options.newPlan(root, linkOptions.isGiven()));
    if (authorityStep.isPresent() && !plan.tls()) {
      throw usageError(AuthorityReplacement.OPTION + " needs a group with TLS");
    }
    InitOutput output =
        new InitOutput(spec.commandLine().getOut(), spec.commandLine().getErr(), json, isDryRun);
    boolean renews = options.renews();
    Map<String, String> link = link(plan, directory);
    NextSteps.Link linkStep = linkStep(saved.isEmpty(), directory);
    Map<Replacement, ReplacementStep> steps = replacements(plan, saved.isEmpty(), directory);
    boolean changesLevel = saved.filter(options::changesLevel).isPresent();
    if (changesLevel) {
      checkLevelChange(plan, directory, !steps.isEmpty());
    }
    boolean changesAll = renews || changesLevel || !link.isEmpty() || !steps.isEmpty();
    List<Host> missing =
        plan.hosts().stream()
            .filter(host -> changesAll || options.hosts().contains(host))
            .filter(host ->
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
      boolean onlyUpdates = renews || changesLevel || !steps.isEmpty();
      Host master = master(plan, saved.isEmpty(), directory, onlyUpdates ? List.of() : missing);
      Optional<LiveSettings> live =
          Optional.of(directory.profile())
              .filter(_ -> saved.isPresent() && masterHost.isEmpty() && !changesLevel)
              .map(profile -> LiveSettings.read(SupervisorClient.ofProfile(profile), plan.name()));
      missing.forEach(host -> machines.add(new MachineFiles(plan, directory, host, master, live)));
    }
    LevelChange levelChange = new LevelChange(plan, directory);
    boolean needsScripts =
        renews
            || !link.isEmpty()
            || !steps.isEmpty()
            || (changesLevel && levelChange.hasFixedProxies());
    List<Host> changed = needsScripts ? plan.hosts() : missing;
    ProxyMachines proxyMachines = new ProxyMachines(plan, directory);
    List<Host> proxyHosts =
        Stream.concat(
                options.proxyHosts(plan).stream(),
                authorityStep.isPresent() ? proxyMachines.existing().stream() : Stream.empty())
            .distinct()
            .toList();
    Retirement retirement =
        new Retirement(
            plan,
            directory,
            saved.stream()
                .flatMap(earlier -> earlier.hosts().stream())
                .filter(host -> !plan.hosts().contains(host))
                .toList());
    List<Host> outdated =
        saved.isEmpty()
            ? List.of()
            : retirement.outdated(
                Stream.concat(plan.hosts().stream(), proxyMachines.existing().stream()).toList());
    List<String> laterCommands =
        new ArrayList<>(
            changesLevel && masterHost.isPresent() ? levelChange.commands() : List.of());
    laterCommands.replaceAll(command -> "sentinel " + command);
    List<String> warnings = new ArrayList<>();
    if (!isDryRun) {
      // First, so that the same command can be repeated after a failure.
      if (changesLevel && masterHost.isEmpty()) {
        levelChange.applyToGroup(spec.commandLine().getErr());
      }
      GroupWriter writer = new GroupWriter(plan, directory, output::progress);
      if (saved.isEmpty()) {
        writer.createSecrets(options.hasDefaultUser());
      }
      if (!link.isEmpty()) {
        writer.saveLink(link);
      }
      for (Map.Entry<Replacement, ReplacementStep> step : steps.entrySet()) {
        step.getKey().take(step.getValue());
      }
      List<Host> renewed =
          authorityStep.isPresent() ? authority.hostsToRenew() : renews ? plan.hosts() : missing;
      writer.write(changed, renewed, machines, authorityStep.isPresent());
      proxyMachines.write(proxyHosts, output::progress);
      retirement.update(outdated);
      if (changesLevel) {
        levelChange.updateMachines();
      }
      linkOptions.addUser(plan, directory, output::progress).ifPresent(warnings::add);
      if (!link.isEmpty() || !missing.isEmpty()) {
        warnings.addAll(LinkOptions.warnings(directory));
      }
    }
    List<String> removals =
        retirement.removeDead(masterHost.isEmpty() && !isDryRun, output::progress);
    if (!removals.isEmpty()) {
      laterCommands.add("sentinel wait " + plan.name());
      laterCommands.addAll(removals);
    }
    if (directory.hasLink() && saved.filter(old -> !old.hosts().equals(plan.hosts())).isPresent()) {
      warnings.add(LinkOptions.OTHER_SITE_REMINDER);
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
    output.print(
        new NextSteps(
            plan,
            directory,
            Stream.of(changed, proxyHosts, outdated).flatMap(List::stream).distinct().toList(),
            reloads,
            linkStep,
            changesLevel,
            linkOptions.userCommand(directory, link),
            saved.isEmpty() && !options.hasLevel()
                ? Optional.of(defaultLevelNote(plan))
                : Optional.empty(),
            laterCommands),
        new ReplacementGuide(steps),
        warnings);
  }

  private String defaultLevelNote(GroupPlan plan) {
    return plan.level().isLossless()
        ? "Each write waits for a replica and its disk. For a cache, use --write-safety none in a new directory."
        : options.whyGuarded(linkOptions.isGiven()).orElseThrow()
            + " rules lossless out, so a crash can lose the last writes.";
  }

  private NextSteps.Link linkStep(boolean isNew, GroupDirectory directory) {
    if (!linkOptions.isGiven()) {
      return NextSteps.Link.UNCHANGED;
    }
    if (isNew) {
      return NextSteps.Link.IN_NEW_GROUP;
    }
    boolean changesOnlyLink = options.hosts().isEmpty() && !options.renews();
    return linkOptions.addsUser() && directory.hasLink() && changesOnlyLink
        ? NextSteps.Link.NEW_LOGIN
        : NextSteps.Link.IN_RUNNING_GROUP;
  }

  private void checkLevelChange(GroupPlan plan, GroupDirectory directory, boolean replaces) {
    if (replaces) {
      throw usageError("give --write-safety in a run of its own, without a replacement");
    }
    if (plan.proxiesWait() && directory.hasLink()) {
      throw usageError(
          "a group with a link to a source cannot be lossless: after moving in, first run"
              + " 'sentinel standby cleanup %s --directory %s'".formatted(plan.name(), root));
    }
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
      if (isNew || options.renews() || !options.hosts().isEmpty() || linkOptions.isGiven()) {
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

  private Host master(GroupPlan plan, boolean isNew, GroupDirectory directory, List<Host> missing)
      throws IOException {
    if (masterHost.isPresent()) {
      Host named = options.parse(List.of(masterHost.get())).get(0);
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

  private ParameterException usageError(String text) {
    return new ParameterException(spec.commandLine(), text);
  }
}
