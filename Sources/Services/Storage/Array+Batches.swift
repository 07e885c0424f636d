extension Array {
    /// Cuts the array into consecutive batches within both limits. No batch is empty.
    package func batches(
        countMax: Int = .max, weightMax: Int = .max, weight: (Element) -> Int = { _ in 0 }
    ) -> [[Element]] {
        var batches: [[Element]] = []
        var sum = 0
        for element in self {
            let weight = weight(element)
            if batches.last.map({ $0.count >= countMax || sum + weight > weightMax }) ?? true {
                batches.append([])
                sum = 0
            }
            batches[batches.count - 1].append(element)
            sum += weight
        }
        return batches
    }
}
