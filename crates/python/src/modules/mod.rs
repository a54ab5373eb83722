//! The modules that a program can import, written in Python themselves. They reach the world through
//! `_host(name, *arguments)`.

use std::rc::Rc;
use std::sync::{LazyLock, OnceLock};

use ruff_python_ast::Stmt;

use crate::classes::Class;
use crate::scopes::{Env, Scope};
use crate::value::{Marker, Value};
use crate::{Interpreter, Run, hints};

/// The file of the program. Module n is file n + 1.
pub(super) const PROGRAM: u8 = 0;

/// The file of what Python has without an import.
pub(super) const BUILTINS: u8 = 1;

/// The names and texts of modules.
macro_rules! texts {
    ($($name:literal)+) => {
        &[$(($name, include_str!(concat!($name, ".py"))),)+]
    };
}

/// A module's position is part of a program's state, so a new one goes last. So are its variables and the offsets of
/// its functions: an edit that changes them changes the fingerprints of scripts that import it.
const TEXTS: &[(&str, &str)] = texts! {
    "builtins" "_calendar" "_json_reader" "_json_writer" "_redis_commands" "_redis_connection" "_redis_url"
    "_requests_encoding" "_world" "bank" "base64" "contextlib" "dataclasses" "datetime" "functools" "hashlib" "hmac"
    "json" "logging" "math" "os" "random" "redis" "redis.backoff" "redis.client" "redis.exceptions" "redis.lock"
    "redis.retry" "requests" "requests.exceptions" "secrets" "socket" "string" "threading" "time" "uuid"
    "banks" "abc" "contextlib.ExitStack" "enum" "asyncio" "asyncio.iscoroutine" "asyncio.iscoroutinefunction" "inspect"
    "logging.Formatter" "logging.Logger.addHandler" "logging.NullHandler" "logging.StreamHandler" "redis.asyncio"
    "redis.asyncio.client" "redis.asyncio.connection" "redis.asyncio.lock" "redis.asyncio.retry" "threading.local"
    "typing.NewType" "_redis_connection.ConnectionPool._no_server" "contextlib.asynccontextmanager"
};

/// Only for annotations, which are not looked at.
const OF_TYPES: [&str; 3] = ["typing", "__future__", "collections.abc"];

struct Module {
    name: &'static str,
    text: &'static str,
    body: OnceLock<Vec<Stmt>>,
}

static MODULES: LazyLock<Vec<Module>> = LazyLock::new(|| {
    TEXTS.iter().map(|it| Module { name: it.0, text: it.1, body: OnceLock::new() }).collect()
});

impl Module {
    fn body(&self) -> &[Stmt] {
        self.body.get_or_init(|| {
            let parsed = ruff_python_parser::parse_module(self.text);
            let parsed = parsed.unwrap_or_else(|why| panic!("our module {}: {why}", self.name));
            parsed.into_syntax().body.into_iter().collect()
        })
    }
}

fn module_of(file: u8) -> Option<&'static Module> {
    MODULES.get(usize::from(file).checked_sub(1)?)
}

pub(super) fn name_of(file: u8) -> &'static str {
    module_of(file).map_or("worker", |module| module.name)
}

impl<'p> Interpreter<'p> {
    pub(super) fn load_builtins(&mut self) -> Run<'p, ()> {
        let builtins = Rc::clone(&self.builtins);
        self.block(MODULES[0].body(), &builtins)
    }

    /// Tells whether a function of this package, or of one of its parts, is under way.
    pub(super) fn is_under(&self, package: &str) -> bool {
        self.at.iter().any(|(file, _)| name_of(*file).starts_with(package))
    }

    /// Makes the variables of a module that has not run yet.
    pub(super) fn new_module(&mut self, file: u8) -> Env<'p> {
        let env = Scope::of_module(Some(&self.builtins), file);
        env.variables.set("__name__", Value::str(name_of(file)));
        self.modules.insert(name_of(file), Rc::clone(&env));
        env
    }

    /// Loads a module, unless it is loaded. None if there is none of this name.
    pub(super) fn module(&mut self, name: &str) -> Run<'p, Option<Value<'p>>> {
        let found = (BUILTINS..).zip(&*MODULES).skip(1).find(|(_, module)| module.name == name);
        let Some((file, module)) = found else { return Ok(None) };
        if let Some(env) = self.modules.get(name) {
            return Ok(Some(Value::Module(Rc::clone(env))));
        }
        let env = self.new_module(file);
        self.block(module.body(), &env)?;
        Ok(Some(Value::Module(env)))
    }

    /// Loads an attribute of a module that has a file of its own: a submodule, or a class that few programs use.
    pub(crate) fn part_of_module(&mut self, file: u8, name: &str) -> Run<'p, Option<Value<'p>>> {
        self.part_of(name_of(file), name)
    }

    /// Loads a method that has a file of its own, so that adding it left the state of its class unchanged.
    pub(crate) fn part_of_class(
        &mut self,
        class: &Class,
        name: &str,
    ) -> Run<'p, Option<Value<'p>>> {
        if class.file <= BUILTINS {
            return Ok(None);
        }
        self.part_of(&format!("{}.{}", name_of(class.file), class.name), name)
    }

    fn part_of(&mut self, owner: &str, name: &str) -> Run<'p, Option<Value<'p>>> {
        Ok(match self.module(&format!("{owner}.{name}"))? {
            Some(Value::Module(part)) if let Some(class) = part.variables.get(name) => Some(class),
            found => found,
        })
    }

    /// `import redis.exceptions` gives the last part. `wanted` is the name after `from … import`.
    pub(super) fn import(&mut self, path: &str, wanted: Option<&str>) -> Run<'p> {
        if OF_TYPES.contains(&path) {
            return Ok(Value::Marker(Marker::Typing));
        }
        let mut parts = path.split('.');
        let first = parts.next().unwrap_or_default();
        let is_private = first.starts_with('_') && self.file() == PROGRAM;
        let found =
            if is_private || self.lacks_servers_of(first) { None } else { self.module(first)? };
        let Some(mut module) = found else {
            let instead = hints::instead_of_module(first, wanted, self.is_transfer);
            return self.gap(format!("the module {first} is not simulated; {instead}"));
        };
        for part in parts {
            module = self.attribute(&module, part)?;
        }
        Ok(module)
    }

    /// Looks up a name of `typing`. Most can be imported and subscripted, and any other use is a gap.
    pub(super) fn name_of_typing(&mut self, name: &str) -> Run<'p, Option<Value<'p>>> {
        Ok(match name {
            "NewType" => self.part_of("typing", name)?,
            "TYPE_CHECKING" => Some(Value::Bool(false)),
            "cast" => self.builtins.variables.get("_cast"),
            "TypeVar" | "ParamSpec" => self.builtins.variables.get("_type_variable"),
            _ => Some(Value::Marker(Marker::Annotation)),
        })
    }
}
