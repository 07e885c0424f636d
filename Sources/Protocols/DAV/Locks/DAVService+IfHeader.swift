internal import Files
internal import HTTP
internal import Identity

// The `If` header submits lock tokens, and makes a request conditional.
//
// The gateway evaluates it, because its lists may name any resources. What protects data is checked
// again in the command that changes it: the drive enforces locks, and the ETags that the header has
// required of the target and the destination become preconditions.
extension DAVService {
    /// What conditions can ask of a resource.
    private struct ResourceState {
        var tag: EntityTag?
        var tokens: [LockToken] = []

        func satisfies(_ condition: IfHeader.Condition) -> Bool {
            let isMatch =
                switch condition.state {
                case .tag(let text): tag?.description == text
                case .token(let uri): LockToken(uri: uri).map(tokens.contains) ?? false
                }
            return isMatch != condition.isNegated
        }
    }

    /// Refuses the request with 412 unless its `If` header holds. Runs before the handler.
    func applyIfHeader(to call: DAVCall) async throws {
        guard let text = call.request.header("If") else { return }
        guard let header = IfHeader(parsing: text) else {
            throw DAVError(
                400, "bad_if",
                "the header `If` is malformed, or has over \(IfHeader.listCountMax) lists; "
                    + "see RFC 4918, section 10.4")
        }
        var tokens: [LockToken] = []
        for token in header.tokens.compactMap(LockToken.init(uri:)) where !tokens.contains(token) {
            tokens.append(token)
            try call.caller.submit(tokens)
        }
        var states: [[String]?: ResourceState] = [nil: ResourceState()]
        for list in header.lists {
            let path = try path(of: list, call)
            if let path, states[path] == nil {
                states[path] = try await state(at: path, wantsLocks: !tokens.isEmpty, call)
            }
            guard let state = states[path], list.conditions.allSatisfy(state.satisfies) else {
                continue
            }
            if let path, let tag = state.tag,
                list.conditions.contains(IfHeader.Condition(.tag(tag.description)))
            {
                call.require(tag, at: path)
            }
            return
        }
        throw DAVError(
            412, "changed",
            "the header `If` doesn't hold: the item has changed, or its lock has ended")
    }

    /// Nil for a resource outside the caller's tree, which has neither an ETag nor locks.
    private func path(of list: IfHeader.List, _ call: DAVCall) throws -> [String]? {
        guard let url = list.resource else { return call.isInTree ? call.path : nil }
        do { return try call.treePath(ofURL: url) } catch let error as DAVError
            where error.status == 502
        { return nil }
    }

    /// A free name counts as covered by its folder's locks. Clients submit those to create a file,
    /// often without naming the folder.
    private func state(
        at path: [String], wantsLocks: Bool, _ call: DAVCall
    ) async throws -> ResourceState {
        var state = ResourceState()
        var path = path
        var entry = try await existingEntry(at: path, call)
        state.tag = entry?.tag
        guard wantsLocks else { return state }
        if entry == nil, path.popLast() != nil { entry = try await existingEntry(at: path, call) }
        guard let entry else { return state }
        let locks = try await files.locks(of: entry, at: path, for: call.caller)
        state.tokens = locks.covering.compactMap(\.token)
        return state
    }

    private func existingEntry(at path: [String], _ call: DAVCall) async throws -> TreeEntry? {
        do { return try await files.entry(at: path, for: call.caller) } catch {
            guard ServiceError(error)?.kind == .notFound else { throw error }
            return nil
        }
    }
}

extension DAVCall {
    /// Makes the request's change depend on an ETag, if the path is its target or its destination.
    fileprivate func require(_ tag: EntityTag, at path: [String]) {
        if isInTree, path == self.path {
            precondition.require(tag)
        } else if path == (try? destination()) {
            destinationPrecondition.require(tag)
        }
    }
}

extension Precondition {
    fileprivate mutating func require(_ tag: EntityTag) {
        if case .tags(let allowed) = ifMatch, !allowed.contains(tag) {
            ifMatch = .tags([])
        } else {
            ifMatch = .tags([tag])
        }
    }
}
