import Drive
import Foundation
import Schema
import TestSupport
import Testing

@Suite struct LimitsTests {
    private static let limits = Limits()
    private static let unlisted = "more open all the same, and are not listed"
    private static let oldestGo = "the oldest go"

    private static let rows: [(what: String, limit: UInt64, past: String)] = [
        ("bytes of a name", UInt64(Limits.nameByteCountMax), code(.nameTooLong)),
        ("different words of a name", UInt64(Limits.wordCountMax), "search doesn't find the rest"),
        ("bytes of a word", UInt64(Limits.wordByteCountMax), "search compares only these"),
        ("folders above a file, itself included", UInt64(limits.depthMax), code(.tooDeep)),
        ("children of a folder", UInt64(limits.childCountMax), code(.folderFull)),
        ("files and folders of a drive", limits.itemCountMax, code(.driveFull)),
        (
            "files and folders that one copy makes", UInt64(limits.copiedCountMax),
            "the copy takes several steps"
        ),
        ("properties of an item", UInt64(limits.propertyCountMax), code(.detailsTooLarge)),
        (
            "bytes of an item's properties", UInt64(limits.propertiesByteCountMax),
            code(.detailsTooLarge)
        ),
        ("tags of an item", UInt64(limits.tagCountMax), code(.detailsTooLarge)),
        ("grants on an item", UInt64(limits.grantCountMax), code(.tooManyGrants)),
        ("links of an item", UInt64(limits.linkCountMax), code(.tooManyLinks)),
        (
            "grants that a transaction's moves are compared with",
            UInt64(limits.comparedGrantCountMax), code(.transactionTooLarge)
        ),
        ("shares that wait to be told to others", limits.deliveryCountMax, code(.outboxFull)),
        ("shares that an owner's list has", limits.sharedCountMax, unlisted),
        (
            "the same, before the drive is made, or of a group", UInt64(limits.earlyCountMax),
            unlisted
        ),
        ("devices of a drive", UInt64(limits.deviceCountMax), code(.tooManyDevices)),
        ("comments on an item", UInt64(limits.commentCountMax), code(.tooManyComments)),
        ("bytes of a chunk", Limits.chunkByteCountMax, code(.chunksMalformed)),
        ("bytes of a file", Limits.fileByteCountMax, code(.fileTooLarge)),
        ("bytes of a drive, whatever its quota", Limits.driveByteCountMax, code(.quotaExceeded)),
        ("uploads under way", UInt64(limits.uploadCountMax), code(.tooManyUploads)),
        ("the same, through one link", UInt64(limits.linkUploadCountMax), code(.tooManyUploads)),
        (
            "bytes that a link accepts by default, if the quota is twice that",
            limits.linkByteCountDefault, code(.linkByteLimit)
        ),
        ("files that a link accepts by default", limits.linkFileCountDefault, code(.linkFileLimit)),
        (
            "versions of a file that are kept for ever", UInt64(limits.keptVersionCountMax),
            code(.tooManyKept)
        ),
        (
            "rows that a transaction changes", UInt64(limits.changedRowCountMax),
            code(.transactionTooLarge)
        ),
        (
            "folders and grants that one request's permission checks look up",
            UInt64(limits.lookupCountMax), code(.readLimit)
        ),
        ("other rows that one request reads", UInt64(limits.readRowCountMax), code(.readLimit)),
        (
            "changes that the feed keeps for `rewind.time`", limits.rewind.changeCountMax,
            code(.rewindTooFar)
        ),
        ("changes that the feed always keeps", limits.changeCountMax, code(.resync)),
        (
            "audit rows that are kept, and as many of downloads by links", limits.auditCountMax,
            oldestGo
        ),
        ("notices that are kept", limits.noticeCountMax, oldestGo),
    ]

    private static func code(_ code: DriveErrorCode) -> String { "`\(code.name)`" }

    private static func text(_ number: UInt64) -> String {
        let digits = Array("\(number)")
        return digits.indices.reduce(into: "") { text, place in
            if place > 0, (digits.count - place) % 3 == 0 { text += "," }
            text.append(digits[place])
        }
    }

    @Test func `the operator's manual lists the actual limits`() throws {
        let page = try String(
            contentsOfFile: "\(checkout)/docs/reference/limits.md", encoding: .utf8)
        let section = try #require(
            page.split(separator: "\n## ").first { $0.hasPrefix("Limits of a drive") })
        let lines = section.split(separator: "\n").filter { $0.hasPrefix("| ") }.dropFirst()
        let expected = Self.rows.map { "| \($0.what) | \(Self.text($0.limit)) | \($0.past) |" }
        #expect(lines.map { String($0) } == expected)
    }
}
