//! The types of columns, by their names in either dialect.

use sqlparser::ast;

use super::identifier::stored_name;
use super::{Read, refuse, unmodelled};
use faultline_sql::tree::{Engine, Schema, Type};

/// Tells whether a type numbers its rows.
pub(super) fn is_serial(data_type: &ast::DataType) -> bool {
    ["SERIAL", "BIGSERIAL", "SMALLSERIAL"].contains(&data_type.to_string().to_uppercase().as_str())
}

pub(super) fn value_type(data_type: &ast::DataType, schema: &Schema) -> Read<Type> {
    let engine = schema.engine;
    if let ast::DataType::Custom(name, _) = data_type
        && let Some(name) =
            name.0.last().and_then(|part| part.as_ident()).map(|name| stored_name(name, engine))
        && let Some((_, labels)) =
            schema.enums.iter().find(|(known, _)| known.rsplit('.').next() == Some(&name))
    {
        return Ok(Type::Enum(labels.clone()));
    } else if let ast::DataType::Enum(members, None) = data_type {
        let label = |member: &ast::EnumMember| match member {
            ast::EnumMember::Name(label) => Ok(label.clone()),
            ast::EnumMember::NamedValue(..) => unmodelled(data_type),
        };
        return members.iter().map(label).collect::<Read<_>>().map(Type::Enum);
    }
    // `sqlparser` has a variant for each spelling, but prints them all as a name with numbers in it.
    let text = data_type.to_string().to_uppercase();
    let (name, numbers) =
        match text.split_once('(').and_then(|(head, rest)| Some((head, rest.split_once(')')?))) {
            Some((head, (numbers, tail))) => (
                format!("{head}{tail}"),
                numbers.split(',').map(|it| it.trim().parse().ok()).collect(),
            ),
            None => (text, Some(Vec::new())),
        };
    let Some(numbers): Option<Vec<usize>> = numbers else { return unmodelled(data_type) };
    let is_unsigned = name.ends_with(" UNSIGNED");
    let integer = |bits: u32| match is_unsigned {
        true => Type::Integer { min: 0, max: (1 << bits) - 1 },
        false => Type::Integer { min: -(1 << (bits - 1)), max: (1 << (bits - 1)) - 1 },
    };
    let decimal = |digits| Type::Decimal { digits, is_unsigned };
    Ok(match (name.trim_end_matches(" UNSIGNED"), &numbers[..]) {
        ("BOOL" | "BOOLEAN", []) if engine == Engine::Postgres => Type::Bool,
        ("TINYINT" | "BOOL" | "BOOLEAN", _) => integer(8),
        ("SMALLINT" | "INT2" | "SMALLSERIAL", _) => integer(16),
        ("MEDIUMINT", _) => integer(24),
        ("INT" | "INTEGER" | "INT4" | "SERIAL", _) => integer(32),
        ("BIGINT" | "INT8" | "BIGSERIAL" | "SIGNED", _) => integer(64),
        ("DECIMAL" | "NUMERIC" | "DEC", []) => {
            decimal((engine == Engine::MySql).then_some((10, 0)))
        }
        ("DECIMAL" | "NUMERIC" | "DEC", &[precision @ 1..=65]) => {
            decimal(Some((precision as u8, 0)))
        }
        ("DECIMAL" | "NUMERIC" | "DEC", &[precision @ 1..=65, scale @ 0..=30]) => {
            decimal(Some((precision as u8, scale as u8)))
        }
        ("CHAR" | "CHARACTER", []) => Type::Char { length: 1 },
        ("CHAR" | "CHARACTER", &[length]) => Type::Char { length },
        ("VARCHAR" | "CHARACTER VARYING" | "NVARCHAR", &[max]) => {
            Type::Text { max_chars: Some(max) }
        }
        ("VARCHAR" | "CHARACTER VARYING" | "TEXT" | "TINYTEXT" | "MEDIUMTEXT" | "LONGTEXT", []) => {
            Type::Text { max_chars: None }
        }
        ("TIMESTAMP", _) => Type::Timestamp { has_zone: engine == Engine::MySql },
        ("DATETIME" | "TIMESTAMP WITHOUT TIME ZONE", _) => Type::Timestamp { has_zone: false },
        ("TIMESTAMPTZ" | "TIMESTAMP WITH TIME ZONE", _) => {
            Type::Timestamp { has_zone: engine == Engine::Postgres }
        }
        ("UUID", []) if engine == Engine::MySql => Type::Text { max_chars: None },
        ("UUID", []) => Type::Uuid,
        ("DATE", []) => Type::Date,
        ("JSON" | "JSONB", []) => Type::Opaque,
        ("FLOAT" | "FLOAT4" | "FLOAT8" | "REAL" | "DOUBLE" | "DOUBLE PRECISION" | "MONEY", _) => {
            return refuse(
                "`{}` is not modelled. Use an exact type, such as DECIMAL(12, 2).",
                "模型不支持 `{}`。请改用精确类型，例如 DECIMAL(12, 2)。",
                &[&name],
            );
        }
        _ => return unmodelled(data_type),
    })
}
