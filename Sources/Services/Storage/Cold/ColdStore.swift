package import Schema

/// The cold store of a placement: its state in the control group, and the way to its objects.
package struct ColdStore: Sendable {
    package let number: UInt64
    package let bucket: ColdBucket
    /// Whether all chunks are returning to the disks. This changes only with the epoch.
    package var isRemoving = false
    /// The loss that stops moves to the store.
    package var loss: String?
    package var verification: ColdVerification?
    /// Sends a step to the control group, and returns whether it was accepted.
    let submit: @Sendable (ChangeColdStoreStep) async -> Bool

    package init(
        number: UInt64, bucket: ColdBucket,
        submit: @escaping @Sendable (ChangeColdStoreStep) async -> Bool
    ) {
        self.number = number
        self.bucket = bucket
        self.submit = submit
    }

    /// Stops all nodes' moves to the store. Returns false if the control group hasn't learned of it.
    @discardableResult
    func noteLoss(_ text: String) async -> Bool {
        if loss != nil { return true }
        return await submit(.loss(NoteColdLoss(text: text)))
    }
}
