internal import Application

await runCommandLine { CrashingStateMachine(machine: $0) }
