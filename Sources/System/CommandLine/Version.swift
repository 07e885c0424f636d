/// The single definition of this package's version.
package let version = "0.1.0"
