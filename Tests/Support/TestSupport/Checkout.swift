/// The path of the checkout that the tests were built from.
package let checkout = #filePath.split(separator: "/").dropLast(4).reduce("") { "\($0)/\($1)" }
