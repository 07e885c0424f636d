import Glibc

/// Whether the condition comes true within two minutes.
func eventually(_ condition: () throws -> Bool) rethrows -> Bool {
    for _ in 0..<600 {
        if try condition() { return true }
        usleep(200_000)
    }
    return false
}
