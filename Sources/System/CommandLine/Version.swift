/// The single definition of this package's version.
package let version = "1.0.0"
