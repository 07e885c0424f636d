internal import Application
internal import KeyValue

ExpensiveChecks.turnOff()
await runCommandLine()
