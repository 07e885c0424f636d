internal import DriveModel
internal import RandomDraws
internal import Schema

extension DriveSimulation {
    /// Lets one of the sync clients send some requests about the busy drive.
    func follow() throws {
        guard let model = model(of: busyDrive), moves.serves(busyDrive) else { return }
        let (shard, index) = (home(of: busyDrive), draws.below(followers.count))
        var follower = followers[index]
        let flaw = try follower.follow(model, at: time) { actor, question in
            count("queries of sync clients")
            let query = DriveQuery(drive: busyDrive, actor: actor, time: time, question: question)
            guard case .drive(let page) = try shard.ask(.drive(query)) else {
                throw Flaw(checker: "sync", "\(query) got no answer of a drive")
            }
            timeline?.append("\(time) \(query)\n    \(page.answer)")
            return page.answer
        }
        followers[index] = follower
        if let flaw { throw Flaw(checker: "sync", flaw) }
    }
}
