import APIModel
import Client
import JSON
import TestSupport
import Testing

/// The metadata, lists and trash of the REST API. All checks share a node.
@Suite(.ownThread) struct ItemTests {
    @Test func `items are read, changed and deleted by their owner and by others`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let users = try ["anna", "bob", "carla"].map { try TestUser($0, of: server).client() }
            let (anna, bob, carla) = (users[0], users[1], users[2])
            let team = try anna.makeFolders(at: "/private/team").id
            let plans = try anna.makeFolders(at: "/private/team/plans").id
            for (user, permission) in [("bob", "write"), ("carla", "read")] {
                let body =
                    #"{"resource_id":"\#(team)","share_with":["\#(user)"],"permission":"\#(permission)"}"#
                try #require(try anna.status("POST", "shares", body) == 201)
            }
            try metadataDependsOnTheCaller(plans, anna, bob, carla)
            try listsHaveStarsAndPages(team, plans, anna, carla)
            try updatesAreAtomic(plans, anna)
            try sharedTrash(plans, anna, bob, carla)
            #expect(server.stop() == 0)
        }
    }

    private func metadataDependsOnTheCaller(
        _ id: String, _ anna: APIClient, _ bob: APIClient, _ carla: APIClient
    ) throws {
        let get = API.GetItem { ($0.id, $0.includesAncestors) = (id, true) }
        let (owned, edited, viewed) = try (anna.call(get), bob.call(get), carla.call(get))
        #expect(owned.ancestors?.map(\.name) == ["root", "private", "team"])
        #expect(viewed.ancestors?.map(\.name) == ["team"])
        #expect(owned.sharedWith?.map(\.permission) == [.write, .read])
        #expect(edited.sharedWith?.map(\.name) == ["bob", "carla"])
        #expect(viewed.sharedWith?.map(\.name) == ["carla"])
        #expect(edited.permissions == [.read, .comment, .write] && viewed.permissions == [.read])
        // A path from a hidden folder would confirm the names on the way.
        let root = try #require(owned.ancestors?.first?.id)
        #expect(try bob.status("GET", "files/\(root)?path=/private/team") == 404)
    }

    private func listsHaveStarsAndPages(
        _ folder: String, _ id: String, _ anna: APIClient, _ carla: APIClient
    ) throws {
        try anna.call(API.CreateFolder { ($0.name, $0.parent) = ("agenda", folder) })
        try carla.call(API.UpdateItem { ($0.id, $0.isStarred) = (id, true) })
        let list = API.ListFolder { ($0.id, $0.paging.limit, $0.page) = (folder, 1, 2) }
        let page = try carla.call(list)
        #expect(page.page == 2 && page.total == 2 && !page.hasMore)
        #expect(page.items.map(\.id) == [id] && page.items.map(\.isStarred) == [true])
        #expect(try anna.call(list).items.map(\.isStarred) == [false])
    }

    private func updatesAreAtomic(_ id: String, _ anna: APIClient) throws {
        try anna.call(API.UpdateItem { ($0.id, $0.tags) = (id, ["a", "b"]) })
        #expect(try anna.call(API.UpdateItem { ($0.id, $0.tags) = (id, ["c"]) }).tags == ["c"])
        #expect(try anna.status("PATCH", "files/\(id)", #"{"tags":[],"name":"agenda"}"#) == 409)
        let long = String(repeating: "x", count: 9_000)
        for field in ["name", "description"] {
            #expect(try anna.status("PATCH", "files/\(id)", #"{"\#(field)":"\#(long)"}"#) == 400)
        }
        #expect(try anna.status("POST", "files/\(id)/comments", #"{"text":"\#(long)"}"#) == 400)
        #expect(try anna.call(API.GetItem { $0.id = id }).tags == ["c"])
        #expect(try anna.call(API.UpdateItem { ($0.id, $0.tags) = (id, []) }).tags == [])
    }

    private func sharedTrash(_ id: String, _ anna: APIClient, _ bob: APIClient, _ carla: APIClient)
        throws
    {
        #expect(try bob.status("DELETE", "files/\(id)?permanent=true") == 403)
        #expect(try anna.list(API.ListTrash()).isEmpty)
        for _ in 0..<2 { try bob.call(API.DeleteItem { $0.id = id }) }
        // The share reaches Bob's drive in the background.
        let deadline = ContinuousClock.now + .seconds(20)
        while try bob.list(API.ListSharedTrash()).isEmpty, ContinuousClock.now < deadline {}
        #expect(try bob.list(API.ListSharedTrash()).map(\.id) == [id])
        #expect(try carla.list(API.ListSharedTrash()).isEmpty)
        #expect(try anna.list(API.ListTrash()).map(\.id) == [id])
        #expect(try bob.call(API.RestoreItem { $0.id = id }).trashed == nil)
        try anna.call(API.DeleteItem { ($0.id, $0.isPermanent) = (id, true) })
        #expect(try anna.status("GET", "files/\(id)") == 404)
    }
}
