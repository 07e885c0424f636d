// Made from map.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

/// A command of the ordered map. It applies all steps, or none if a condition fails.
package struct MapTransaction: Message {
    /// At most 1024 items.
    package var steps: [MapStep]

    package init(steps: [MapStep] = []) {
        self.steps = steps
    }

    package static let layout = unsafe Layout(cairn__map_transaction__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MapTransaction.self)
        steps = unsafe try readList(
            c.pointee.steps, count: c.pointee.n_steps, max: 1024, "MapTransaction.steps"
        ) { item throws(SchemaError) in unsafe try MapStep(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__map_transaction__init, for: "MapTransaction")
        unsafe (c.pointee.steps, c.pointee.n_steps) = try arena.list(
            steps, max: 1024, "MapTransaction.steps"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__MapStep.self) }
        return unsafe Native(c)
    }
}

package enum MapStepAction: Equatable, Sendable {
    case put(MapPut)
    case remove(MapRemove)
    case expect(MapExpect)
    case get(MapGet)
}

package struct MapStep: Message {
    package var action: MapStepAction

    package init(action: MapStepAction) {
        self.action = action
    }

    package static let layout = unsafe Layout(cairn__map_step__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MapStep.self)
        switch unsafe c.pointee.action_case.rawValue {
        case 1:
            action = unsafe try .put(MapPut(Native(c.pointee.put)))
        case 2:
            action = unsafe try .remove(MapRemove(Native(c.pointee.remove)))
        case 3:
            action = unsafe try .expect(MapExpect(Native(c.pointee.expect)))
        case 4:
            action = unsafe try .get(MapGet(Native(c.pointee.get)))
        default: throw .missing(field: "MapStep.action")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__map_step__init, for: "MapStep")
        switch action {
        case .put(let value):
            unsafe c.pointee.action_case = .init(rawValue: 1)
            unsafe c.pointee.put = try value.fill(arena).bound(to: Cairn__MapPut.self)
        case .remove(let value):
            unsafe c.pointee.action_case = .init(rawValue: 2)
            unsafe c.pointee.remove = try value.fill(arena).bound(to: Cairn__MapRemove.self)
        case .expect(let value):
            unsafe c.pointee.action_case = .init(rawValue: 3)
            unsafe c.pointee.expect = try value.fill(arena).bound(to: Cairn__MapExpect.self)
        case .get(let value):
            unsafe c.pointee.action_case = .init(rawValue: 4)
            unsafe c.pointee.get = try value.fill(arena).bound(to: Cairn__MapGet.self)
        }
        return unsafe Native(c)
    }
}

package struct MapPut: Message {
    /// At most 4 KiB.
    package var key: [UInt8]
    /// At most 1 MiB.
    package var value: [UInt8]

    package init(key: [UInt8], value: [UInt8]) {
        self.key = key
        self.value = value
    }

    package static let layout = unsafe Layout(cairn__map_put__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MapPut.self)
        key = unsafe try readBytes(c.pointee.key, max: 4096, "MapPut.key")
        value = unsafe try readBytes(c.pointee.value, max: 1048576, "MapPut.value")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__map_put__init, for: "MapPut")
        unsafe c.pointee.key = try arena.bytes(key, max: 4096, "MapPut.key")
        unsafe c.pointee.value = try arena.bytes(value, max: 1048576, "MapPut.value")
        return unsafe Native(c)
    }
}

package struct MapRemove: Message {
    /// At most 4 KiB.
    package var key: [UInt8]

    package init(key: [UInt8]) {
        self.key = key
    }

    package static let layout = unsafe Layout(cairn__map_remove__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MapRemove.self)
        key = unsafe try readBytes(c.pointee.key, max: 4096, "MapRemove.key")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__map_remove__init, for: "MapRemove")
        unsafe c.pointee.key = try arena.bytes(key, max: 4096, "MapRemove.key")
        return unsafe Native(c)
    }
}

/// A condition: the transaction fails unless the key has this value.
package struct MapExpect: Message {
    /// At most 4 KiB.
    package var key: [UInt8]
    /// If absent, the key must not exist. At most 1 MiB.
    package var value: [UInt8]?

    package init(key: [UInt8], value: [UInt8]? = nil) {
        self.key = key
        self.value = value
    }

    package static let layout = unsafe Layout(cairn__map_expect__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MapExpect.self)
        key = unsafe try readBytes(c.pointee.key, max: 4096, "MapExpect.key")
        value =
            unsafe try c.pointee.has_value != 0
            ? readBytes(c.pointee.value, max: 1048576, "MapExpect.value") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__map_expect__init, for: "MapExpect")
        unsafe c.pointee.key = try arena.bytes(key, max: 4096, "MapExpect.key")
        if let value {
            unsafe c.pointee.has_value = 1
            unsafe c.pointee.value = try arena.bytes(value, max: 1048576, "MapExpect.value")
        }
        return unsafe Native(c)
    }
}

/// Reads a key, including the effects of the transaction's earlier steps.
package struct MapGet: Message {
    /// At most 4 KiB.
    package var key: [UInt8]

    package init(key: [UInt8]) {
        self.key = key
    }

    package static let layout = unsafe Layout(cairn__map_get__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MapGet.self)
        key = unsafe try readBytes(c.pointee.key, max: 4096, "MapGet.key")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__map_get__init, for: "MapGet")
        unsafe c.pointee.key = try arena.bytes(key, max: 4096, "MapGet.key")
        return unsafe Native(c)
    }
}

package struct MapOutcome: Message {
    /// False if the condition at `differing_step` failed. The transaction then had no effect.
    package var isDone: Bool
    package var differingStep: UInt32?
    /// The result of each get, in order. At most 1024 items.
    package var values: [MapValue]

    package init(isDone: Bool, differingStep: UInt32? = nil, values: [MapValue] = []) {
        self.isDone = isDone
        self.differingStep = differingStep
        self.values = values
    }

    package static let layout = unsafe Layout(cairn__map_outcome__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MapOutcome.self)
        isDone = unsafe c.pointee.is_done != 0
        differingStep = unsafe c.pointee.has_differing_step != 0 ? c.pointee.differing_step : nil
        values = unsafe try readList(
            c.pointee.values, count: c.pointee.n_values, max: 1024, "MapOutcome.values"
        ) { item throws(SchemaError) in unsafe try MapValue(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__map_outcome__init, for: "MapOutcome")
        unsafe c.pointee.is_done = isDone ? 1 : 0
        if let differingStep {
            unsafe c.pointee.has_differing_step = 1
            unsafe c.pointee.differing_step = differingStep
        }
        unsafe (c.pointee.values, c.pointee.n_values) = try arena.list(
            values, max: 1024, "MapOutcome.values"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__MapValue.self)
        }
        return unsafe Native(c)
    }
}

package struct MapValue: Message {
    /// Absent if the key doesn't exist. At most 1 MiB.
    package var value: [UInt8]?

    package init(value: [UInt8]? = nil) {
        self.value = value
    }

    package static let layout = unsafe Layout(cairn__map_value__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MapValue.self)
        value =
            unsafe try c.pointee.has_value != 0
            ? readBytes(c.pointee.value, max: 1048576, "MapValue.value") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__map_value__init, for: "MapValue")
        if let value {
            unsafe c.pointee.has_value = 1
            unsafe c.pointee.value = try arena.bytes(value, max: 1048576, "MapValue.value")
        }
        return unsafe Native(c)
    }
}

package enum MapQueryQuestion: Equatable, Sendable {
    case get(MapGet)
    case range(MapRange)
}

package struct MapQuery: Message {
    package var question: MapQueryQuestion

    package init(question: MapQueryQuestion) {
        self.question = question
    }

    package static let layout = unsafe Layout(cairn__map_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MapQuery.self)
        switch unsafe c.pointee.question_case.rawValue {
        case 1:
            question = unsafe try .get(MapGet(Native(c.pointee.get)))
        case 2:
            question = unsafe try .range(MapRange(Native(c.pointee.range)))
        default: throw .missing(field: "MapQuery.question")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__map_query__init, for: "MapQuery")
        switch question {
        case .get(let value):
            unsafe c.pointee.question_case = .init(rawValue: 1)
            unsafe c.pointee.get = try value.fill(arena).bound(to: Cairn__MapGet.self)
        case .range(let value):
            unsafe c.pointee.question_case = .init(rawValue: 2)
            unsafe c.pointee.range = try value.fill(arena).bound(to: Cairn__MapRange.self)
        }
        return unsafe Native(c)
    }
}

package struct MapRange: Message {
    /// The first key. At most 4 KiB.
    package var lower: [UInt8]
    /// The exclusive upper bound. If absent, the range is unbounded. At most 4 KiB.
    package var upper: [UInt8]?
    /// The maximum number of pairs to return.
    package var countMax: UInt32
    package var isDescending: Bool

    package init(lower: [UInt8], upper: [UInt8]? = nil, countMax: UInt32, isDescending: Bool) {
        self.lower = lower
        self.upper = upper
        self.countMax = countMax
        self.isDescending = isDescending
    }

    package static let layout = unsafe Layout(cairn__map_range__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MapRange.self)
        lower = unsafe try readBytes(c.pointee.lower, max: 4096, "MapRange.lower")
        upper =
            unsafe try c.pointee.has_upper != 0
            ? readBytes(c.pointee.upper, max: 4096, "MapRange.upper") : nil
        countMax = unsafe c.pointee.count_max
        isDescending = unsafe c.pointee.is_descending != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__map_range__init, for: "MapRange")
        unsafe c.pointee.lower = try arena.bytes(lower, max: 4096, "MapRange.lower")
        if let upper {
            unsafe c.pointee.has_upper = 1
            unsafe c.pointee.upper = try arena.bytes(upper, max: 4096, "MapRange.upper")
        }
        unsafe c.pointee.count_max = countMax
        unsafe c.pointee.is_descending = isDescending ? 1 : 0
        return unsafe Native(c)
    }
}

package struct MapPairs: Message {
    /// At most 4096 items.
    package var pairs: [MapPut]
    /// True if the range has more pairs than were requested, or than fit in the answer.
    package var isCut: Bool

    package init(pairs: [MapPut] = [], isCut: Bool) {
        self.pairs = pairs
        self.isCut = isCut
    }

    package static let layout = unsafe Layout(cairn__map_pairs__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MapPairs.self)
        pairs = unsafe try readList(
            c.pointee.pairs, count: c.pointee.n_pairs, max: 4096, "MapPairs.pairs"
        ) { item throws(SchemaError) in unsafe try MapPut(Native(item)) }
        isCut = unsafe c.pointee.is_cut != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__map_pairs__init, for: "MapPairs")
        unsafe (c.pointee.pairs, c.pointee.n_pairs) = try arena.list(
            pairs, max: 4096, "MapPairs.pairs"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__MapPut.self) }
        unsafe c.pointee.is_cut = isCut ? 1 : 0
        return unsafe Native(c)
    }
}
