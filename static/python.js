// Starts the Python interpreter, for programs that people bring. It is a program of its own: see src/bin/python.rs.
// A browser remembers that a module has failed, so each try has an address of its own.
const address = new URL("../faultline-python.js" + new URL(import.meta.url).search, import.meta.url);
try {
  await (await import(address)).default();
  self.dispatchEvent(new Event("python"));
} catch (trouble) {
  if (!self.document) throw trouble;
  self.dispatchEvent(new Event("no-python"));
}
