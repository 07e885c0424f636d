# `make run` starts a server, `make test` tests, and `make help` lists the rest.

# --- Debian packages, which each target installs as it needs them ---------------------------

# The first line is for Swift's own tools.
BUILD_PACKAGES = g++ libedit2 libncurses6 libxml2 tzdata \
	libarchive-dev libargon2-dev libcurl4-openssl-dev libevent-dev libexpat1-dev libfuse3-dev libisal-dev \
	libjemalloc-dev libmicrohttpd-dev libprotobuf-c-dev libprotobuf-dev librocksdb-dev libsqlite3-dev \
	libseccomp-dev libssl-dev libstemmer-dev libwslay-dev libzstd-dev zlib1g-dev protobuf-c-compiler \
	esbuild libjs-codemirror libjs-marked node-dompurify node-prismjs
# A server renders thumbnails and reads PDFs with these.
RUN_PACKAGES = bubblewrap ca-certificates ffmpeg libvips-tools poppler-utils
# The tests start a clamd of their own, so you can disable the services that Debian starts with it.
TEST_PACKAGES = $(RUN_PACKAGES) chromium-headless-shell clamav-daemon curl fuse3 iproute2 jq litmus nextcloud-desktop-cmd \
	nftables openssl patch procps python3-venv rclone tesseract-ocr
ALL_TEST_PACKAGES = $(TEST_PACKAGES) cadaver chromium davfs2 dbus dunst fio firefox-esr forensics-samples-files \
	glewlwyd mkdocs mkdocs-material libnotify-bin libreoffice-calc-nogui libreoffice-impress-nogui libreoffice-writer-nogui owncloud-client-cmd \
	restic rsync s3cmd sqlite3 vim xvfb
DIST_PACKAGES = binutils patchelf podman zstd
DIST_TEST_PACKAGES = $(DIST_PACKAGES) caddy catatonit containerd containernetworking-plugins curl dnsmasq-base ffmpeg \
	golang-github-containernetworking-plugin-dnsname iproute2 iptables jq mmdebstrap nftables nginx-light openssl pebble \
	podman-compose python3 rclone runc systemd-container
INSTALL = cluster/deps $(BUILD_PACKAGES)

# --- Building and running -------------------------------------------------------------------

# An import that Package.swift does not list for its target is an error.
SWIFT_FLAGS = --explicit-target-dependency-import-check error
# The program, the simulator and the tests share one build, whose flags are in Package.swift.
# The compiler is faster with jemalloc and huge pages.
BUILD = env LD_PRELOAD=libjemalloc.so.2 MALLOC_CONF=thp:always swift build -c release $(SWIFT_FLAGS)
# A program that contains the Swift runtime prints backtraces only if the backtracer is beside it.
LINK_BACKTRACER = ln -sf "$$(swiftc -print-target-info | sed -n 's/.*"runtimeResourcePath": "\(.*\)"/\1/p' \
	)/../../libexec/swift/linux/swift-backtrace-static" .build/release/swift-backtrace

.PHONY: cairn run up down dist manual dist-test test test-all lint format sim fuzz mutants trial bench help

cairn: ## Build .build/release/cairn
	@$(INSTALL) $(PACKAGES)
	@test -e .build/release/cairn || echo 'The first build takes 10 to 20 minutes on two cores.'
	@$(BUILD) --product cairn
	@$(LINK_BACKTRACER)

DATA = $(HOME)/cairn-data
NODES = 3

run up: PACKAGES = $(RUN_PACKAGES)

run: cairn ## Build and start one server (DATA=~/cairn-data)
	@echo "Starting Cairn at https://$${CAIRN_CLIENT_LISTEN:-127.0.0.1:7400}. Press Ctrl-C to stop it."
	@CAIRN_LOG_LEVEL=$${CAIRN_LOG_LEVEL:-warning} exec .build/release/cairn server --data "$(DATA)"

up: cairn ## Start a cluster on this machine (NODES=3), or start it again
	@cluster/local up $(NODES)

down: ## Stop that cluster, and keep its data; `cluster/local` lists more commands
	@cluster/local down

dist: PACKAGES = $(DIST_PACKAGES)
dist: cairn ## Make a tarball, a Debian package and a container image in .build/dist
	@cluster/dist/build .build/release/cairn .build/dist

manual: PACKAGES = mkdocs mkdocs-material
manual: cairn ## Build the manual into a site in .build/manual
	@docs/build .build/release/cairn .build/manual

# --- Testing --------------------------------------------------------------------------------

test: PACKAGES = $(TEST_PACKAGES)
test-all: PACKAGES = $(ALL_TEST_PACKAGES)

test: ## Run the tests that every change must pass (ONLY="unit web" selects parts, MODULE=Raft one module)
test-all: ## Run all tests, and the simulator with new seeds (ONLY=… selects parts)
test test-all:
ifdef MODULE
	@test -d Tests/Unit/*/$(MODULE) || { echo 'Tests/Unit has no module $(MODULE).' >&2; exit 64; }
	@$(INSTALL)
	ulimit -n $$(ulimit -Hn); \
	CAIRN_TESTED_MODULE=$(MODULE) swift test $(SWIFT_FLAGS) --scratch-path .build/module --disable-xctest --skip Slow
else
	@$(INSTALL) $(PACKAGES)
	@Tests/run --list $(ONLY) > /dev/null
	@Tests/timed 'Building' $(BUILD) --build-tests
	@$(LINK_BACKTRACER)
	@Tests/run $(if $(filter test-all,$@),--all) $(ONLY)
endif

dist-test: PACKAGES = $(DIST_TEST_PACKAGES)
dist-test: cairn ## Install Cairn in every way that the guides show; needs root (ONLY="image compose" selects)
	@Tests/Install/run $(ONLY)

SWIFT_SOURCES = Package.swift Sources Simulation Tests

lint: ## Check the code's layout, the web page's types and texts, the deployment files, the mutants and the coverage lists
	@$(INSTALL) python3-venv
	swift format lint --strict -r -p $(SWIFT_SOURCES)
	@Tests/EndToEnd/run --install
	Tests/EndToEnd/web/check-types
	.build/python/bin/deno run --allow-read Tests/EndToEnd/web/check-languages.js
	@cluster/check
	@Simulation/Coverage/report --check
	@for patch in Simulation/Mutants/*.patch Simulation/Mutants/unfound/*.patch; do \
	    git apply --check "$$patch" && for field in Bug Layer Checker Hunt; do \
	        sed '/^--- /q' "$$patch" | grep -q "^$$field: " || \
	        { echo "$$patch: no line \"$$field: …\"" >&2; exit 1; }; \
	    done || exit 1; \
	done

format: ## Format the Swift code
	swift format -i -r -p $(SWIFT_SOURCES)

# --- Searching for bugs, and measuring ------------------------------------------------------

sim: ## Build the simulator, .build/release/cairn-sim
	@$(INSTALL)
	@$(BUILD) --product cairn-sim
	@$(LINK_BACKTRACER)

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

fuzz: ## Fuzz decoders and state machines (SECONDS=60 for each; FUZZ_TARGETS="Drive Control")
	@$(INSTALL)
	@for name in $(FUZZ_TARGETS); do \
	    CAIRN_FUZZ=1 swift build $(FUZZ_FLAGS) --product $${name}Fuzz || exit 1; \
	    mkdir -p .build/fuzz-corpus/$$name; \
	    SWIFT_BACKTRACE=enable=no .build/fuzz/release/$${name}Fuzz \
	        .build/fuzz-corpus/$$name Tests/Fuzz/Corpus/$$name -max_total_time=$(SECONDS) \
	        -len_control=0 -use_value_profile=1 -timeout=10 -rss_limit_mb=2048 \
	        -artifact_prefix=.build/fuzz-finding-$$name- || exit 1; \
	done

mutants: SAMPLE := $(shell date +%s)
mutants: ## Score the simulator on planted bugs, for hours (SAMPLE=… repeats the mechanical ones)
	@$(INSTALL) patch python3
	Simulation/Mutants/Switched/run --seed $(SAMPLE)
	Simulation/Mutants/hunt

TRIAL = maintenance-latency

trial: PACKAGES = clamav-daemon fuse3 iproute2 nftables openssl python3
trial: cairn ## Run a long trial with real nodes (TRIAL=… names a program in Tests/Trials)
	Tests/Trials/$(TRIAL)

# These benchmarks measure the program, or the binary in CAIRN. All others are in cairn-bench.
BENCH_files = $(INSTALL) python3 rclone && Tests/Benchmarks/Files/run
BENCH_search = $(INSTALL) python3 rclone && Tests/Benchmarks/Files/search
BENCH_clients = $(INSTALL) python3 rclone restic && Tests/Benchmarks/Files/clients
BENCH_home = $(INSTALL) fuse3 linux-source-6.1 python3 rsync syncthing && Tests/Benchmarks/Sync/home
BENCH_sync = $(INSTALL) fuse3 python3 rclone syncthing unison && Tests/Benchmarks/Sync/run

bench: $(if $(CAIRN),,cairn) ## Measure beside the peers (BENCH=files, home, clients, sync or search; or components, as in BENCH="loop http")
ifdef BENCH_$(firstword $(BENCH))
	@$(BENCH_$(firstword $(BENCH))) $(wordlist 2,99,$(BENCH))
else
	@$(BUILD) --product cairn-bench
	.build/release/cairn-bench $(BENCH)
endif

help: ## List the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "make %-9s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)
