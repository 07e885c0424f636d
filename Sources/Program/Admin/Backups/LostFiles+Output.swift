package import Backup
internal import CommandLine
package import JSON

extension LostFiles.Version {
    var jsonMembers: [(String, JSONValue.Content)] {
        [
            ("owner", .string(owner)), ("path", .string(path)), ("version", JSON.number(number)),
            ("is_current", .boolean(isCurrent)), ("is_in_trash", .boolean(isInTrash)),
        ]
    }
}

extension LostFiles {
    package var json: JSONValue.Content { array(versions.map { object($0.jsonMembers) }) }

    /// Lists the files on standard error.
    package func report() {
        for version in versions { Terminal.say(Terminal.escaped("lost: \(version)") + "\n") }
        for drive in unsearched { Terminal.say("not checked for lost files: \(drive)\n") }
        Terminal.say(
            "The backup lacks the content of these files, so they can't be read in the new "
                + "cluster. Another backup may have them: `cairn admin backup export --at TIME`\n")
    }
}
