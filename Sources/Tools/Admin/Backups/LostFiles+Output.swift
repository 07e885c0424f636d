package import Backup
internal import CommandLine
package import JSON

extension LostFiles {
    package var json: JSONValue.Content {
        array(
            versions.map { version in
                object([
                    ("owner", .string(version.owner)), ("path", .string(version.path)),
                    ("version", number(version.number)),
                    ("is_current", .boolean(version.isCurrent)),
                    ("is_in_trash", .boolean(version.isInTrash)),
                ])
            })
    }

    /// Lists the files on standard error.
    package func report() {
        for version in versions { Terminal.say(Terminal.escaped("lost: \(version)") + "\n") }
        for drive in unsearched { Terminal.say("not checked for lost files: \(drive)\n") }
        Terminal.say(
            "The backup lacks the content of these files, so they can't be read in the new "
                + "cluster. Another backup may have them: `cairn admin export --at TIME`\n")
    }
}
