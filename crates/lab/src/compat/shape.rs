//! The shapes of a [picture](super::picture). Their classes are those of the style sheets.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::sheet::Place;

/// A length, in tenths of a pixel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Length(i32);

impl From<f64> for Length {
    fn from(pixels: f64) -> Length {
        Length((pixels * 10.0).round() as i32)
    }
}

impl fmt::Display for Length {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", f64::from(self.0) / 10.0)
    }
}

/// A picture in one width.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Canvas {
    pub class: String,
    /// The description for screen readers.
    pub name: String,
    pub size: [Length; 2],
    pub shapes: Vec<Shape>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Shape {
    Rect { class: String, at: [Length; 2], size: [Length; 2], radius: Length },
    Path { class: String, data: String },
    Text { class: String, at: [Length; 2], text: String },
    Dot([Length; 2]),
    Group { class: String, tooltip: Option<String>, place: Option<Place>, shapes: Vec<Shape> },
}

impl Shape {
    pub(super) fn rect(class: &str, at: [f64; 2], size: [f64; 2], radius: f64) -> Shape {
        let (at, size) = (at.map(Length::from), size.map(Length::from));
        Shape::Rect { class: class.into(), at, size, radius: radius.into() }
    }

    pub(super) fn path(class: &str, data: String) -> Shape {
        Shape::Path { class: class.into(), data }
    }

    pub(super) fn text(class: &str, at: [f64; 2], text: &str) -> Shape {
        Shape::Text { class: class.into(), at: at.map(Length::from), text: text.into() }
    }
}
