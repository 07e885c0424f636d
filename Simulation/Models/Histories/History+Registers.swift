extension History {
    init(_ observations: [ObservedOperation<RegisterOperation>]) {
        var numbers: [Int?: Int] = [nil: 0]
        func number(_ value: Int?) -> Int {
            if let number = numbers[value] { return number }
            numbers[value] = numbers.count
            return numbers.count - 1
        }
        let operations = observations.enumerated().map { index, observation in
            var operation = Operation(observation, index: index)
            switch observation.operation {
            case .read(let seen): operation.required = number(seen)
            case .write(let value): operation.written = number(value)
            case .compareAndSet(let expected, _, false): operation.excluded = number(expected)
            case .compareAndSet(let expected, let value, let succeeded):
                precondition(
                    succeeded != nil || observation.answeredAt == nil, "an answer tells the outcome"
                )
                operation.required = number(expected)
                operation.written = number(value)
            }
            return operation
        }
        self.init(operations, valueCount: numbers.count)
    }
}
