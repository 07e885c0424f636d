/// The path of the checkout that the tests were built from.
package let checkout = #filePath.split(separator: "/").dropLast(4).reduce("") { "\($0)/\($1)" }

/// The folder with the test data of etcd and Porcupine. Tests that use it are skipped without it.
package let outsideCases = checkout + "/../shared/cases"
