use crate::catalog::Arena;
use crate::words::Lang;

/// Returns a protocol's title, or `id` if it has none.
pub fn protocol_title<'a>(lang: Lang, arena: &Arena, id: &'a str) -> &'a str {
    let name = arena.names().iter().find(|name| name.id == id);
    name.map_or(id, |name| name.title.say(lang))
}
