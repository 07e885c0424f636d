# The commands people type. `make help` lists them.

# What the C libraries and tools are called in Debian.
PACKAGES = libarchive-dev libargon2-dev libcurl4-openssl-dev libevent-dev libexpat1-dev libisal-dev libmicrohttpd-dev libprotobuf-c-dev libprotobuf-dev \
	libfuse3-dev libjemalloc-dev librocksdb-dev libsqlite3-dev libssl-dev libstemmer-dev libwslay-dev libzstd-dev zlib1g-dev protobuf-c-compiler \
	libjs-codemirror libjs-marked node-dompurify node-prismjs iproute2 nftables
# The web page's tests need a browser, and the whole suite also needs the programs that render thumbnails.
BROWSER_PACKAGES = chromium python3-venv
THUMBNAIL_PACKAGES = bubblewrap ffmpeg libvips-tools poppler-utils
# The tests of sync mount a drive, and the whole suite also works with real programs in synced folders.
SYNC_PACKAGES = fuse3 python3-venv
WORK_PACKAGES = fio git libreoffice-writer-nogui rsync sqlite3 vim
# The clients that judge WebDAV and S3. The short run in `make test` needs only the first list.
CLIENT_PACKAGES = curl litmus nextcloud-desktop-cmd python3-venv rclone
MORE_CLIENT_PACKAGES = cadaver davfs2 owncloud-client-cmd restic s3cmd
# The programs that extract text and scan for viruses. The short run in `make test` needs only the first list.
# The tests start a clamd of their own, so you can disable the services that Debian starts with it.
SEARCH_PACKAGES = bubblewrap clamav-daemon libvips-tools poppler-utils python3-venv tesseract-ocr
MORE_SEARCH_PACKAGES = forensics-samples-files libreoffice-calc-nogui libreoffice-impress-nogui libreoffice-writer-nogui
# The tests of teams, rewind, single sign-on and exports need these.
TEAMS_PACKAGES = python3-venv
# The examples in the documents use these.
DOCS_PACKAGES = curl jq python3
# The benchmark of syncing compares Cairn with these.
SYNC_BENCH_PACKAGES = fuse3 python3 rclone syncthing unison
# The benchmark of files copies a tree to its peers with rclone.
FILES_BENCH_PACKAGES = python3 rclone
SWIFT_VERSION_MIN = 6.2

# An import that Package.swift does not list for its target is an error.
SWIFT_FLAGS = --explicit-target-dependency-import-check error
# Calls into a static Swift runtime are cheaper. The flag changes how modules are compiled, so all
# programs in .build/release have it.
RELEASE_FLAGS = -c release --static-swift-stdlib $(SWIFT_FLAGS)
SWIFT_SOURCES = Package.swift Sources Simulation Tests
# Tests walk through millions of states, and a simulator's seed takes sixty times as long when it is
# not optimised. Assertions stay on.
TESTED = .build/tested/release
TESTED_FLAGS = $(SWIFT_FLAGS) --traits Tests -c release --scratch-path .build/tested -Xswiftc -enable-testing \
	-Xswiftc -assert-config -Xswiftc Debug -Xswiftc -gline-tables-only \
	-Xswiftc -no-emit-module-separately-wmo

.PHONY: help deps build cairn test test-slow test-module sim-check fuzz kill sim sim-coverage mutants chaos trial bench up down deb deb-test \
	mutants-drawn mutants-known web-deps web-test sync-test clients-test search-test protection-test teams-test tiers-test screenshots deployment-check schema schema-check format lint

help: ## List the commands
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "make %-13s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

deps: ## Install the Debian packages that are missing; check the Swift version
	@cluster/deps $(SWIFT_VERSION_MIN) $(PACKAGES)

build: cairn ## Build both programs, optimised, into .build/release
	swift build $(RELEASE_FLAGS) --product cairn-sim

# Only this program gets jemalloc: benchmarks and sanitizers bring their own allocator.
# A program that contains the Swift runtime prints backtraces only if the backtracer is beside it.
cairn: deps
	swift build $(RELEASE_FLAGS) -Xlinker -ljemalloc --product cairn
	@ln -sf $(dir $(realpath $(shell command -v swiftc)))../libexec/swift/linux/swift-backtrace-static \
	    .build/release/swift-backtrace

# These suites repeat at length, with real nodes, what shorter tests and the simulator show.
SLOW_SUITES = ^cairnTests\.(Chaos|LocalCluster|Storage|Upgrade)SlowTests

test: deps ## Build everything, check the generated code, run the tests, try the web page, sync, other apps and the documents
	@mkdir -p .build && rm -f .build/phase-times
	@Tests/timed 'build' swift build $(TESTED_FLAGS) --build-tests
	@Tests/timed 'generated code' \
	    $(MAKE) --no-print-directory schema-check SCHEMA_GENERATOR=$(TESTED)/schema-generator
	@Tests/timed 'Swift tests and simulator' Tests/run $(TESTED) --skip '$(SLOW_SUITES)'
	@Tests/timed 'mutation tool' Tests/Unit/Simulation/Mutants/run
	@Tests/timed 'installation of test tools' cluster/deps $(SWIFT_VERSION_MIN) \
	    $(BROWSER_PACKAGES) $(SYNC_PACKAGES) $(CLIENT_PACKAGES) $(SEARCH_PACKAGES) $(TEAMS_PACKAGES) $(DOCS_PACKAGES)
	@CAIRN=$(TESTED)/cairn Tests/timed 'web page' Tests/Web/run -m smoke
	@CAIRN=$(TESTED)/cairn Tests/timed 'sync and mount' Tests/Sync/run -m smoke
	@CAIRN=$(TESTED)/cairn Tests/timed 'WebDAV and S3' Tests/Clients/run -m smoke
	@CAIRN=$(TESTED)/cairn Tests/timed 'search' Tests/Search/run -m smoke
	@CAIRN=$(TESTED)/cairn Tests/timed 'encryption and backups' Tests/Protection/run -m smoke
	@CAIRN=$(TESTED)/cairn Tests/timed 'teams' Tests/Teams/run -m smoke
	@CAIRN=$(TESTED)/cairn Tests/timed 'storage tiers' Tests/Tiers/run -m smoke
	@CAIRN=$(TESTED)/cairn Tests/timed 'documents' Tests/Docs/run
	@echo && cat .build/phase-times

test-slow: deps ## Run the long suites with real nodes, which `make test` leaves out
	swift build $(TESTED_FLAGS) --build-tests
	@SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH=4 Tests/timed 'slow suites' \
	    timeout --verbose --kill-after=10s 25m \
	    $(TESTED)/cairnPackageTests.xctest --testing-library swift-testing --filter '$(SLOW_SUITES)'

# Not optimised, so that only changed files are compiled again. Suites named Slow are skipped.
test-module: deps ## Run the quick tests of one module within seconds (MODULE=Raft)
	@test -d Tests/$(MODULE)Tests || { echo 'Name a module, as in `make test-module MODULE=Raft`.' >&2; exit 64; }
	CAIRN_TESTED_MODULE=$(MODULE) swift test $(SWIFT_FLAGS) --scratch-path .build/module \
	    --disable-xctest --skip Slow

web-deps:
	@cluster/deps $(SWIFT_VERSION_MIN) $(BROWSER_PACKAGES) $(THUMBNAIL_PACKAGES)

web-test: cairn web-deps ## Run all tests of the web page in Chromium (WORDS="-k keyboard" picks some)
	@cluster/deps $(SWIFT_VERSION_MIN) glewlwyd
	@Tests/Web/run $(WORDS)

sync-test: cairn ## Run all tests of sync and mount with real processes (WORDS="-k conflict" picks some)
	@cluster/deps $(SWIFT_VERSION_MIN) $(SYNC_PACKAGES) $(WORK_PACKAGES)
	@Tests/Sync/run $(WORDS)

clients-test: cairn ## Run all tests of WebDAV and S3 with real clients (WORDS="-k restic" picks some)
	@cluster/deps $(SWIFT_VERSION_MIN) $(CLIENT_PACKAGES) $(MORE_CLIENT_PACKAGES)
	@Tests/Clients/run $(WORDS)

search-test: cairn ## Run all tests of search, extraction and jobs with real nodes (WORDS="-k pdf" picks some)
	@cluster/deps $(SWIFT_VERSION_MIN) $(SEARCH_PACKAGES) $(MORE_SEARCH_PACKAGES)
	@Tests/Search/run $(WORDS)

protection-test: cairn ## Run all tests of encryption, backups, the standby and vaults (WORDS="-k vault" picks some)
	@cluster/deps $(SWIFT_VERSION_MIN) $(SYNC_PACKAGES) $(SEARCH_PACKAGES)
	@Tests/Protection/run $(WORDS)

teams-test: cairn ## Run all tests of teams, rewind, single sign-on, holds and exports (WORDS="-k scim" picks some)
	@cluster/deps $(SWIFT_VERSION_MIN) $(CLIENT_PACKAGES) $(TEAMS_PACKAGES)
	@Tests/Teams/run $(WORDS)

tiers-test: cairn ## Run all tests of disks, erasure coding, the cold store, sites and regions (WORDS="-k cold" picks some)
	@cluster/deps $(SWIFT_VERSION_MIN) $(CLIENT_PACKAGES)
	@Tests/Tiers/run $(WORDS)

screenshots: cairn web-deps ## Take the screenshots in docs/images again
	@Tests/Web/run screenshots.py

DIGEST = [0-9]* [a-z-]* [0-9a-f]*

sim-check: deps ## Run 200 seeds and all regressions; do 50 seeds the same in two processes?
	swift build $(TESTED_FLAGS) --product cairn-sim
	@$(TESTED)/cairn-sim run --seeds 1..200 --brief --digests > .build/seeds; code=$$?; \
	grep -vx '$(DIGEST)' .build/seeds; exit $$code
	@$(TESTED)/cairn-sim run --seeds 1..50 --brief --digests > .build/again
	@grep -x '$(DIGEST)' .build/again > .build/digests
	@! grep -vxFf .build/seeds .build/digests
	@$(TESTED)/cairn-sim tiers --seeds 1..10

# --- Longer hunts ---------------------------------------------------------------------------

# Runs each fuzz target for SECONDS, from the inputs in Tests/Fuzz/Corpus and those of earlier runs
# (.build/fuzz-corpus). An input that crashes a target is kept in .build and named on the screen;
# give it to the target as its only argument to see it again. Package.swift says how to add one.
SECONDS = 60
FUZZ_TARGETS = $(notdir $(wildcard Tests/Fuzz/Corpus/*))
# lld, because gold refuses libFuzzer. Assertions stay on. No Swift backtrace: under ASan it hangs,
# and libFuzzer prints one of its own. The value profile rewards longer loops.
# Drive and Control have little unsafe code, and run faster with FUZZ_SANITIZERS=fuzzer.
FUZZ_SANITIZERS = fuzzer,address
FUZZ_FLAGS = -c release --scratch-path .build/fuzz -Xswiftc -use-ld=lld \
	-Xswiftc -sanitize=$(FUZZ_SANITIZERS) -Xswiftc -parse-as-library \
	-Xswiftc -assert-config -Xswiftc Debug -Xcc -fsanitize=$(FUZZ_SANITIZERS:fuzzer%=fuzzer-no-link%)

fuzz: deps ## Fuzz decoders and state machines (SECONDS=60 for each; FUZZ_TARGETS="Drive Control")
	@for name in $(FUZZ_TARGETS); do \
	    CAIRN_FUZZ=1 swift build $(FUZZ_FLAGS) --product $${name}Fuzz || exit 1; \
	    mkdir -p .build/fuzz-corpus/$$name; \
	    SWIFT_BACKTRACE=enable=no .build/fuzz/release/$${name}Fuzz \
	        .build/fuzz-corpus/$$name Tests/Fuzz/Corpus/$$name -max_total_time=$(SECONDS) \
	        -len_control=0 -use_value_profile=1 -timeout=10 -rss_limit_mb=2048 \
	        -artifact_prefix=.build/fuzz-finding-$$name- || exit 1; \
	done

kill: deps ## Kill real nodes and journals hundreds of times and look at what is left
	swift build $(TESTED_FLAGS) --build-tests
	$(TESTED)/cairnPackageTests.xctest --testing-library swift-testing --filter KillSlowTests

# Hunts with COUNT new seeds: with Raft cores alone and storage nodes alone first, then with whole
# nodes. New seeds begin at the time in milliseconds. Each takes longer than a millisecond, so no two
# runs share a seed.
COUNT = 500
NEW_SEEDS = $(shell first=$$(date +%s%3N); echo $$first..$$((first + $(COUNT) - 1)))

sim: SEEDS := $(NEW_SEEDS)
sim: deps ## Hunt with new seeds in the simulator (COUNT=500; SEEDS=… repeats those of a run)
	swift build $(RELEASE_FLAGS) --product cairn-sim
	@echo 'To repeat this run: make sim SEEDS=$(SEEDS)'
	.build/release/cairn-sim raft --seeds $(SEEDS)
	.build/release/cairn-sim chunks --seeds $(SEEDS)
	.build/release/cairn-sim rewinds --seeds $(SEEDS)
	.build/release/cairn-sim stores --seeds $(SEEDS)
	.build/release/cairn-sim tiers --seeds $(SEEDS)
	.build/release/cairn-sim jobs --seeds $(SEEDS)
	.build/release/cairn-sim editing --seeds $(SEEDS)
	.build/release/cairn-sim shards --seeds $(SEEDS)
	.build/release/cairn-sim shards --seeds $(SEEDS) --locks
	.build/release/cairn-sim shards --seeds $(SEEDS) --holds
	.build/release/cairn-sim devices --seeds $(SEEDS)
	.build/release/cairn-sim run --seeds $(SEEDS)

# The seeds are fixed, so that a change of the figures is a change of the code.
COVERED = .build/coverage
COVERAGE_HUNTS = 'run --seeds 1..200 --brief' 'run --seeds 1..20 --scenario files' 'raft --seeds 1..200' \
	'chunks --seeds 1..60' 'shards --seeds 1..100' 'shards --seeds 1..40 --holds' 'devices --seeds 1..200' \
	'rewinds --seeds 1..100' 'tiers --seeds 1..60' \
	'run --seeds 1..30 --scenario sharing' 'run --seeds 1..30 --scenario sync --brief' \
	'run --seeds 1..20 --scenario backups --brief' 'run --seeds 1..20 --scenario snapshots --brief' \
	'shards --seeds 1..40 --parts' 'stores --seeds 1..300' 'jobs --seeds 1..40' 'editing --seeds 1..40'

# The system's LLVM tools may be too old for the counters of Swift's compiler.
sim-coverage: export PATH := $(dir $(realpath $(shell command -v swiftc))):$(PATH)
sim-coverage: deps ## List the lines and branches that no seed reaches (WORDS="Files/Uploads" picks some)
	swift build -c release $(SWIFT_FLAGS) --scratch-path $(COVERED) --product cairn-sim \
	    -Xswiftc -profile-generate -Xswiftc -profile-coverage-mapping
	@rm -f $(COVERED)/*.profraw
	printf '%s\n' $(COVERAGE_HUNTS) | LLVM_PROFILE_FILE=$(COVERED)/%p.profraw \
	    xargs -L 1 -P $$(nproc) $(COVERED)/release/cairn-sim
	@llvm-profdata merge -sparse $(COVERED)/*.profraw -o $(COVERED)/all.profdata
	@Simulation/Coverage/report $(COVERED)/release/cairn-sim $(COVERED)/all.profdata $(WORDS)

mutants: mutants-drawn mutants-known ## Does the simulator find bugs? Both of the following, each with its score

# All are in one build. `Simulation/Mutants/Switched/run --help` lists more options for WORDS.
mutants-drawn: SAMPLE := $(shell date +%s)
mutants-drawn: deps ## Hunt mechanical mutants (SAMPLE=… repeats a sample; WORDS="--modules Raft --count 50")
	Simulation/Mutants/Switched/run --seed $(SAMPLE) $(WORDS)

# Simulation/Mutants/hunt says how; a mutant is a patch beside it.
mutants-known: SEEDS = 2000
mutants-known: deps ## Hunt the hand-written mutants, for hours (SEEDS=2000; MUTANTS="vote-twice …" picks some)
	@SEEDS=$(SEEDS) Simulation/Mutants/hunt $(MUTANTS)

# Real processes, killed, paused and cut off from each other while callers write down what they see.
# SEED= repeats the faults of a run.
MINUTES = 1

chaos: deps build ## Break a real cluster under load (MINUTES=1 NODES=3 SEED=…), then play out stories
	swift build $(RELEASE_FLAGS) --product cairn-chaos
	.build/release/cairn-chaos run --for $(MINUTES)m --nodes $(NODES) $(if $(SEED),--seed $(SEED))
	@for story in replace grow full-disk stalled-disk wrong-clock strangers; do \
	    .build/release/cairn-chaos $$story || exit 1; \
	done

TRIAL = maintenance-latency

trial: cairn ## Run a long trial with real nodes (TRIAL=maintenance-latency, erasure-coding, full-cluster, losses, hostile, hot-folder, monitoring, proxy or schemathesis)
	Tests/Trials/$(TRIAL)

bench: deps ## Measure the parts beside their peers (BENCH="loop http" picks some; BENCH=files measures the API, BENCH=clients WebDAV and S3, BENCH=sync syncing, BENCH=search search by content)
ifeq ($(firstword $(BENCH)),sync)
	@cluster/deps $(SWIFT_VERSION_MIN) $(SYNC_BENCH_PACKAGES)
	$(if $(CAIRN),,$(MAKE) --no-print-directory cairn)
	Tests/Benchmarks/Sync/run $(wordlist 2,99,$(BENCH))
else ifeq ($(firstword $(BENCH)),files)
	@cluster/deps $(SWIFT_VERSION_MIN) $(FILES_BENCH_PACKAGES)
	$(if $(CAIRN),,$(MAKE) --no-print-directory cairn)
	Tests/Benchmarks/Files/run $(wordlist 2,99,$(BENCH))
else ifeq ($(firstword $(BENCH)),search)
	@cluster/deps $(SWIFT_VERSION_MIN) $(FILES_BENCH_PACKAGES)
	$(if $(CAIRN),,$(MAKE) --no-print-directory cairn)
	Tests/Benchmarks/Files/search $(wordlist 2,99,$(BENCH))
else ifeq ($(firstword $(BENCH)),clients)
	@cluster/deps $(SWIFT_VERSION_MIN) $(FILES_BENCH_PACKAGES) restic
	$(if $(CAIRN),,$(MAKE) --no-print-directory cairn)
	Tests/Benchmarks/Files/clients $(wordlist 2,99,$(BENCH))
else
	swift build $(RELEASE_FLAGS) --product cairn-bench
	.build/release/cairn-bench $(BENCH)
endif

# --- A cluster on this machine --------------------------------------------------------------

NODES = 3

up: cairn ## Start a cluster of three nodes on loopback (NODES=3), or start it again
	@cluster/local up $(NODES)

down: ## Stop it; what it holds stays. `cluster/local` lists what else it does
	@cluster/local down

# --- For other machines ---------------------------------------------------------------------

deb: cairn ## Make a Debian package, in .build
	cluster/debian/build .build/release/cairn .build

deb-test: deb ## Install that package in a container and start its service (needs root)
	@cluster/deps $(SWIFT_VERSION_MIN) debootstrap systemd-container
	cluster/debian/test "$$(ls -t .build/cairn_*.deb | head -n 1)" .build/debian-root

deployment-check: ## Read through what cluster/ deploys, as far as this machine has readers for it
	@cluster/check

# --- Generated code and layout --------------------------------------------------------------

# Writes protobuf-c's C and the Swift layer over it from the .proto files; all of it is checked in.
# Written below SCHEMA_ROOT, so that `schema-check` can write it elsewhere and compare.
SCHEMA_ROOT = .
SCHEMA_PROTO = Sources/Base/Schema/Proto
SCHEMA_C = $(SCHEMA_ROOT)/Sources/Base/CSchema
SCHEMA_SWIFT = $(SCHEMA_ROOT)/Sources/Base/Schema/Generated
SCHEMA_GENERATOR = swift run --quiet $(SWIFT_FLAGS) schema-generator
# Without these options protoc-c writes half as much again, which nothing calls. Only its own copies
# of the .proto files have them, so that other compilers can read the originals.
SCHEMA_OPTIONS = import "protobuf-c/protobuf-c.proto"; \
	option (pb_c_file).gen_pack_helpers = false; option optimize_for = CODE_SIZE;

schema: deps ## Write the code of all messages anew from Sources/Base/Schema/Proto
	@rm -rf $(SCHEMA_C) $(SCHEMA_SWIFT) .build/schema
	@mkdir -p .build/schema $(SCHEMA_C)/include $(SCHEMA_SWIFT)
	@cp $(SCHEMA_PROTO)/*.proto .build/schema
	@sed -i 's|^package cairn;|& $(SCHEMA_OPTIONS)|' .build/schema/*.proto
	protoc-c --proto_path=.build/schema --c_out=$(SCHEMA_C) \
	    --include_source_info --descriptor_set_out=.build/schema.descriptors \
	    .build/schema/*.proto
	@sed -i '1s|.*|/* Made by protoc-c through `make schema`. Change the .proto file instead of this one. */|' \
	    $(SCHEMA_C)/*.pb-c.*
	@mv $(SCHEMA_C)/*.pb-c.h $(SCHEMA_C)/include/
	$(SCHEMA_GENERATOR) .build/schema.descriptors $(SCHEMA_SWIFT)
	@swift format --in-place $(SCHEMA_SWIFT)/*.swift

# Each file in Tests/Unit/Base/Schema/Refused breaks one rule and says in its first line how it is refused.
schema-check: ## Fail if the checked-in code is not what Sources/Base/Schema/Proto says
	@$(MAKE) --no-print-directory schema SCHEMA_ROOT=.build/schema-check
	@diff -r .build/schema-check/Sources/Base/CSchema Sources/Base/CSchema && \
	 diff -r .build/schema-check/Sources/Base/Schema/Generated Sources/Base/Schema/Generated || \
	 { echo 'The generated files differ from Sources/Base/Schema/Proto: run `make schema`.' >&2; exit 1; }
	@for file in Tests/Unit/Base/Schema/Refused/*.proto; do \
	    protoc-c --proto_path=$$(dirname $$file) --include_source_info \
	        --descriptor_set_out=.build/refused.descriptors $$file || exit 1; \
	    answer=$$($(SCHEMA_GENERATOR) .build/refused.descriptors .build/schema-check 2>&1); \
	    [ "// Refused: $${answer#schema: }" = "$$(head -n 1 $$file)" ] || \
	    { echo "$$file: schema-generator says '$$answer'" >&2; exit 1; }; \
	done

format: ## Lay out the Swift code
	swift format -i -r -p $(SWIFT_SOURCES)

lint: ## Check layout, what is deployed, and that mutants and coverage lists still fit the code
	swift format lint --strict -r -p $(SWIFT_SOURCES)
	@cluster/check
	@Simulation/Coverage/report --check
	@for patch in Simulation/Mutants/*.patch Simulation/Mutants/unfound/*.patch; do \
	    git apply --check "$$patch" && for field in Bug Layer Checker Hunt; do \
	        sed '/^--- /q' "$$patch" | grep -q "^$$field: " || \
	        { echo "$$patch: no line \"$$field: …\"" >&2; exit 1; }; \
	    done || exit 1; \
	done
