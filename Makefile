# Shortcuts for development; "make help" lists them.
.DEFAULT_GOAL := help
.PHONY: help build fmt lint check test test-all soak it run sim explore mutations demo diff bench-failover bench-server \
	bench-switchover bench-restarts bench-proxy bench-save bench-replication bench-full-sync fuzz damage kills group-kills \
	sync-faults check-protocol dist chaos memory-stress docs clean
.PHONY: history-check kube-check systemd-check upgrade-check combined-check server-upgrade-check compare power-cycle
.PHONY: frameworks-check site commands-check
.PHONY: libraries-check standby-check old-tests

MVN ?= mvn -B
MKDOCS ?= mkdocs
ROUNDS ?= 10
LAST_RELEASE = e9abe556
COMMANDS ?= 5000000
FRAMES ?= 10000000
DAMAGES ?= 20000
KILLS ?= 100
STATE ?= /tmp/sentinel-ha

help: ## list the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / {printf "%-20s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

build: ## build sentinel-cli/target/sentinel.jar without running tests
	$(MVN) package -DskipTests

dist: ## build the release archive, the Debian package and the image in target/dist
	bin/dist

fmt: ## format the sources (google-java-format)
	$(MVN) -q spotless:apply

lint: ## run the format check and all static analysis, without tests
	rm -rf */target/classes */target/test-classes
	$(MVN) -T 2 test-compile

check: ## run the format check, static analysis and both tiers of every module except it-tests
	$(MVN) verify -pl '!it-tests'

test: ## run the first test tier; needs only a JDK and Maven
	bin/test

test-all: ## run both test tiers, as CI does; installs what they need on Debian
	bin/test --all

soak: ## run the long form of each exploration, which takes hours; PARTS (all; see bin/soak --help)
	bin/soak $(PARTS)

it: ## run only the integration tests; needs the programs that test-all installs
	$(MVN) package -pl it-tests -am -Dtest='io.sentinelha.it.**' -Dsurefire.failIfNoSpecifiedTests=false

run: ## run a supervisor with deploy/sentinel.conf and its state in STATE (default /tmp/sentinel-ha)
	mkdir -p $(STATE)
	bin/sentinel run --state-dir $(STATE) deploy/sentinel.conf

sim: ## simulate SEEDS (default 1000) seeds, or one SEED with its transcript
	bin/sim $(if $(SEED),--seed $(SEED),--seeds $(or $(SEEDS),1000))

explore: ## simulate random seeds, then compare random commands with redis-server; SECONDS_EACH (default 600)
	bin/sim --seeds 1 --random-for $(or $(SECONDS_EACH),600)
	bin/diff --seconds $(or $(SECONDS_EACH),600) --seed random

kube-check: ## run the Helm chart through drains and failures on a local Kubernetes cluster; needs root
	bin/kube-check

systemd-check: ## migrate, go back and set up groups with the Debian package under systemd; needs root; ARGS
	bin/systemd-check $(ARGS)

mutations: ## insert deliberate bugs and show how many seeds it takes to detect each
	bin/sim --mutations

check-protocol: ## model-check both lossless protocols with larger bounds than the tests use
	$(MVN) -q test-compile -pl quorum -am
	java -XX:+UseSerialGC -Xmx3g -cp quorum/target/classes:quorum/target/test-classes io.sentinelha.quorum.view.check.LargeBounds
	cd quorum && java -XX:+UseSerialGC -Xmx8g -cp target/classes:target/test-classes io.sentinelha.quorum.stock.check.LargeStockBounds

chaos: ## inject random faults into containers for MINUTES (default 30) from SEED (default 1)
	.ci/ensure-docker
	$(MVN) package -pl it-tests -am -Dtest=SeededChaosTest -Dchaos.minutes=$(or $(MINUTES),30) -Dchaos.seed=$(or $(SEED),1) -Dsurefire.failIfNoSpecifiedTests=false

memory-stress: ## load two bundled servers in containers of MB (256) for MINUTES (15) from SEED (1); IMAGE (this build's)
	.ci/ensure-docker
	$(MVN) package -pl it-tests -am -Dtest=MemoryStressTest -Dstress.mb=$(or $(MB),256) -Dstress.seconds=$$((60 * $(or $(MINUTES),15))) -Dstress.seed=$(or $(SEED),1) -Dstress.image=$(IMAGE) -Dsurefire.failIfNoSpecifiedTests=false

history-check: ## check client histories under faults; MINUTES (30), SEED (1), LEVEL (lossless), ARGS
	bin/checker history --minutes $(or $(MINUTES),30) --seed $(or $(SEED),1) --level $(or $(LEVEL),lossless) $(ARGS)

upgrade-check: ## rolling upgrades under writes from the launcher OLD (default: a build of the last release); ARGS
	bin/checker upgrade --old "$(or $(OLD),$$(bin/checker build $(LAST_RELEASE)))" $(ARGS)

combined-check: ## an upgrade from OLD, then faults, with zones, TLS and proxies; SERVERS (bundled), MINUTES (60), SEED (1), ARGS
	bin/checker combined --old "$(or $(OLD),$$(bin/checker build $(LAST_RELEASE)))" --servers $(or $(SERVERS),bundled) \
		--minutes $(or $(MINUTES),60) --seed $(or $(SEED),1) $(ARGS)

server-upgrade-check: ## rolling upgrades from redis-server to the server NEWER, with a master crash at each step; ARGS
	bin/checker server-upgrade "$(NEWER)" $(ARGS)

compare: ## the same faults under the product, redis-sentinel and OLD (the last release); SEEDS (150), FROM (1) or one SEED; ARGS
	bin/checker compare $(if $(SEED),--seed $(SEED),--seeds $(or $(SEEDS),150) --from $(or $(FROM),1)) $(if $(OLD),--old "$(OLD)") $(ARGS)

old-tests: ## run the end-to-end tests of the commit RELEASE (the last release) against this tree; ONLY (all classes)
	bin/old-tests $(or $(RELEASE),$(LAST_RELEASE)) $(if $(ONLY),--only $(ONLY))

power-cycle: ## shut down, cut and boot the machines of a group from init; needs root; SEEDS (40), FROM (1) or one SEED; ARGS
	bin/checker power-cycle $(if $(SEED),--seed $(SEED),--seeds $(or $(SEEDS),40) --from $(or $(FROM),1)) $(ARGS)

commands-check: ## change groups with drawn commands and accidents, and restart them; SEEDS (100), FROM (1) or one SEED; ARGS
	bin/checker commands $(if $(SEED),--seed $(SEED),--seeds $(or $(SEEDS),100) --from $(or $(FROM),1)) $(ARGS)

frameworks-check: ## Celery, RQ, Spring and Redisson with default timeouts and a limit on errors; needs an idle machine
	$(MVN) package -pl it-tests -am -Dtest=FrameworksTest -Dframeworks.timed=true -Dsurefire.failIfNoSpecifiedTests=false

libraries-check: ## all client libraries with a ledger through faults, at guarded and lossless; ARGS
	$(MVN) package -pl it-tests -am -Dtest='LibraryLedgersTest,StalledReplicasTest' -Dsoak=true $(ARGS) -Dsurefire.failIfNoSpecifiedTests=false

standby-check: ## move in, follow a second site with 1 GB, and kill switchovers at each step; ARGS
	$(MVN) package -pl it-tests -am -Dtest='MovingInTest,SourceSurveyTest,TwoSitesTest,InterruptedSwitchoverTest' -Dsoak=true $(ARGS) -Dsurefire.failIfNoSpecifiedTests=false

demo: ## show a failover and a switchover on this machine, with timings
	bin/sentinel demo

diff: ## compare the bundled server with redis-server on COMMANDS (default 5000000) generated from SEED
	bin/diff --commands $(COMMANDS) --seed $(or $(SEED),1)

bench-failover: ## failover times side by side with redis-sentinel; ROUNDS (default 10)
	bin/bench failover --rounds $(ROUNDS)

bench-switchover: ## planned failovers under writers, side by side with redis-sentinel; ROUNDS (default 10)
	bin/bench switchover --rounds $(ROUNDS)

bench-restarts: ## a rolling restart of the data nodes under writers; ROUNDS (default 10)
	bin/bench restarts --rounds $(ROUNDS)

bench-proxy: ## the proxy side by side with HAProxy and twemproxy, then with 10,000 idle clients
	bin/bench proxy

bench-server: ## speed and memory of the bundled server side by side with redis-server
	bin/bench server

bench-save: ## what a BGSAVE costs writers, side by side with redis-server
	bin/bench save

bench-replication: ## throughput with two replicas, their lag, and sync-replicas, side by side with redis-server
	bin/bench replication

bench-full-sync: ## what a full sync takes and costs writers, side by side with redis-server
	bin/bench full-sync

damage: ## load corrupted RDB files, DUMP payloads and AOFs; DAMAGES (default 20000) rounds, SEED
	$(MVN) -q test -pl replication-server -am -Dtest=DamageTest -Ddamage.rounds=$(DAMAGES) -Ddamage.seed=$(or $(SEED),1) -Dsurefire.failIfNoSpecifiedTests=false

kills: ## kill the bundled server KILLS (default 100) times under load; SEED (default 1)
	$(MVN) -q test -pl replication-server -am -Dtest=KillTest -Dkill.rounds=$(KILLS) -Dkill.seed=$(or $(SEED),1) -Dsurefire.failIfNoSpecifiedTests=false

group-kills: ## kill servers in supervised groups; FAILOVERS (20) per kind, SYNC_KILLS (10), REBORN (50) empty masters
	$(MVN) package -pl it-tests -am -Dtest='io.sentinelha.it.bundled.**' -Dsoak=true -Dfailovers=$(or $(FAILOVERS),20) -Dsync.kills=$(or $(SYNC_KILLS),10) -Dreborn.masters=$(or $(REBORN),50) -Dsurefire.failIfNoSpecifiedTests=false

sync-faults: ## kill, pause and restart servers that use sync-replicas, under writes; needs root; ROUNDS (10), SEED (1)
	$(MVN) package -pl it-tests -am -Dtest=SyncFaultsTest -Dsync.faults=$(ROUNDS) -Dsync.faults.seed=$(or $(SEED),1) -Dsurefire.failIfNoSpecifiedTests=false

fuzz: ## send FRAMES (default 10000000) random requests to the bundled server; SEED (default 1)
	$(MVN) -q test -pl replication-server -am -Dtest=FuzzTest -Dfuzz.frames=$(FRAMES) -Dfuzz.seed=$(or $(SEED),1) -Dsurefire.failIfNoSpecifiedTests=false

docs: ## regenerate the reference pages from the code, and the transcripts from real groups; needs Linux and redis-server
	$(MVN) -q package -pl it-tests -am -Dtest=DirectivesPageTest,FindingsPageTest,CommandLinePageTest,TranscriptsTest -Ddocs.update=true -Dsurefire.failIfNoSpecifiedTests=false

site: ## build the manual as a web site in target/site, and check its links; needs mkdocs-material 9
	$(MKDOCS) build -f site/mkdocs.yml

clean: ## remove build output
	$(MVN) -q clean
