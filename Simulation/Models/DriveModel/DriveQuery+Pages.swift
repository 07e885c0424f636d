package import Schema

extension DriveQuery {
    /// Asks for one page after another, and returns them as one answer. An answer whose pages never
    /// end keeps its cursor.
    package func joiningPages<Failure: Error>(
        _ ask: (DriveQuery) throws(Failure) -> DriveQueryAnswerAnswer
    ) throws(Failure) -> DriveQueryAnswerAnswer {
        var query = self
        var page = try ask(query)
        var whole = page
        for _ in 0..<1_000 {
            guard let next = question.continued(after: page) else { break }
            query.question = next
            page = try ask(query)
            whole = whole.joined(with: page)
        }
        return whole
    }
}

extension DriveQueryQuestion {
    /// The question for the next page. Nil after the last page.
    fileprivate func continued(after page: DriveQueryAnswerAnswer) -> DriveQueryQuestion? {
        func with<Query>(_ query: Query, _ change: (inout Query) -> Void) -> Query {
            var query = query
            change(&query)
            return query
        }
        return switch (self, page) {
        case (.list(let query), .list(let page)) where page.cursor != nil:
            .list(with(query) { ($0.cursor, $0.skippedCount) = (page.cursor, nil) })
        case (.trashed(let query), .list(let page)) where page.cursor != nil:
            .trashed(with(query) { $0.cursor = page.cursor })
        case (.search(let query), .found(let page)) where page.cursor != nil:
            .search(with(query) { $0.cursor = page.cursor })
        case (.stars(let query), .found(let page)) where page.cursor != nil:
            .stars(with(query) { $0.cursor = page.cursor })
        case (.uploads(let query), .uploads(let page)) where page.cursor != nil:
            .uploads(with(query) { $0.cursor = page.cursor })
        case (.shared(let query), .shared(let page)) where page.cursor != nil:
            .shared(with(query) { $0.cursor = page.cursor })
        case (.shares(let query), .shares(let page)) where page.before != nil:
            .shares(with(query) { $0.before = page.before })
        case (.activity(let query), .activity(let page)) where page.before != nil:
            .activity(with(query) { $0.before = page.before })
        case (.versions(let query), .versions(let page)) where page.hasMore:
            .versions(with(query) { $0.before = page.versions.last?.number })
        case (.comments(let query), .comments(let page)) where page.hasMore:
            .comments(with(query) { $0.after = page.comments.last?.number })
        case (.audit(let query), .audit(let page)) where page.hasMore:
            .audit(with(query) { $0.before = page.items.last?.sequence })
        case (.notices(let query), .notices(let page))
        where page.notices.last?.sequence ?? .max < page.last:
            .notices(with(query) { $0.after = page.notices.last?.sequence ?? 0 })
        case (.changes(let query), .changes(let page))
        where query.countMax > 0 && page.sequenceSeen < page.sequenceLast:
            .changes(with(query) { ($0.after, $0.timeSeen) = (page.sequenceSeen, page.timeSeen) })
        default: nil
        }
    }
}

extension DriveQueryAnswerAnswer {
    /// Returns the next page, with the elements of this answer before its own.
    fileprivate func joined(with next: DriveQueryAnswerAnswer) -> DriveQueryAnswerAnswer {
        func join<Page, Element>(
            _ first: Page, _ second: Page, _ list: WritableKeyPath<Page, [Element]>
        ) -> Page {
            var page = second
            page[keyPath: list] = first[keyPath: list] + second[keyPath: list]
            return page
        }
        return switch (self, next) {
        case (.list(let all), .list(let page)): .list(join(all, page, \.items))
        case (.found(let all), .found(let page)): .found(join(all, page, \.items))
        case (.uploads(let all), .uploads(let page)): .uploads(join(all, page, \.uploads))
        case (.shared(let all), .shared(let page)): .shared(join(all, page, \.items))
        case (.shares(let all), .shares(let page)): .shares(join(all, page, \.items))
        case (.activity(let all), .activity(let page)): .activity(join(all, page, \.changes))
        case (.versions(let all), .versions(let page)): .versions(join(all, page, \.versions))
        case (.comments(let all), .comments(let page)): .comments(join(all, page, \.comments))
        case (.audit(let all), .audit(let page)): .audit(join(all, page, \.items))
        case (.notices(let all), .notices(let page)): .notices(join(all, page, \.notices))
        case (.changes(let all), .changes(let page)): .changes(join(all, page, \.changes))
        default: next
        }
    }
}
