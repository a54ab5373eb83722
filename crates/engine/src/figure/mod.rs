//! Figures as SVG, for the page and for files.
//!
//! Text and lines take the colour of the surrounding text, and the other colours have enough contrast on light and dark
//! backgrounds. So a figure follows the page's theme without a style sheet.
//!
//! Curves, bars and maps need only some shapes and a scale, so there is no plotting library.

mod bars;
mod curves;
mod map;
mod scale;
mod waves;

use std::fmt::Write;

use faultline_kernel::text::escaped;

pub use bars::Bars;
pub use curves::{Curve, Curves, Point};
pub use map::{Kind, Map};
pub use waves::{Wave, Waves};

/// The colour of each curve. Curves also have different markers, so they can be distinguished without colour.
const COLOURS: [&str; 6] = ["#2a7fc9", "#cc6a1b", "#2f9470", "#b0569f", "#8a7a2a", "#cf4f4f"];

/// The text and background colours of a standalone SVG file, which cannot inherit them from the page.
const OWN_COLOURS: &str = "<style>svg{color:#1c2733;background:#fff}\
    @media(prefers-color-scheme:dark){svg{color:#e8edf2;background:#12181f}}</style>";

/// The height of the title.
const HEAD: u32 = 28;

/// An SVG drawing with its size and title.
pub struct Drawing {
    width: u32,
    height: u32,
    title: String,
    content: String,
}

#[derive(Clone, Copy)]
enum TextAnchor {
    Start,
    Middle,
    End,
}

impl Drawing {
    fn new(title: &str, width: u32, height: u32) -> Drawing {
        let mut drawing =
            Drawing { width, height, title: title.to_owned(), content: String::new() };
        drawing.add(format_args!(
            "<text x=\"8\" y=\"22\" font-size=\"15\" font-weight=\"600\">{}</text>",
            escaped(title)
        ));
        drawing
    }

    fn add(&mut self, element: std::fmt::Arguments) {
        // Writing to a string cannot fail.
        let _ = self.content.write_fmt(element);
    }

    fn text(&mut self, (x, y): (f64, f64), anchor: TextAnchor, text: &str) {
        let anchor = match anchor {
            TextAnchor::Start => "start",
            TextAnchor::Middle => "middle",
            TextAnchor::End => "end",
        };
        self.add(format_args!(
            "<text x=\"{x:.1}\" y=\"{y:.1}\" text-anchor=\"{anchor}\">{}</text>",
            escaped(text)
        ));
    }

    fn line(&mut self, (x1, y1): (f64, f64), (x2, y2): (f64, f64), style: &str) {
        self.add(format_args!("<path d=\"M{x1:.1} {y1:.1}L{x2:.1} {y2:.1}\" {style}/>"));
    }

    /// Returns the SVG for embedding in a page. The title is cropped off, as the page already shows it.
    pub fn inline(&self) -> String {
        self.svg(HEAD, "")
    }

    /// Returns a standalone SVG file, which follows the reader's light or dark theme.
    pub fn file(&self) -> String {
        self.svg(0, OWN_COLOURS) + "\n"
    }

    /// Renders the SVG with `style`, cropping everything above `top`.
    fn svg(&self, top: u32, style: &str) -> String {
        let Drawing { width, height, title, content } = self;
        let height = height - top;
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 {top} {width} {height}\" role=\"img\" aria-label=\"{}\" \
             fill=\"currentColor\" font-family=\"system-ui,sans-serif\" font-size=\"12.5\">{style}{content}</svg>",
            escaped(title)
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_never_taken_for_more() {
        let bad = || "<script>\"&".to_owned();
        let rows = vec![(bad(), vec![1])];
        let drawing = Bars { title: bad(), gloss: bad(), heads: vec![bad()], rows }.draw();
        for svg in [drawing.inline(), drawing.file()] {
            assert!(!svg.contains("<script>") && !svg.contains("\"&\""), "{svg}");
            assert_eq!(svg.matches("&lt;script&gt;&quot;&amp;").count(), 5, "{svg}");
        }
    }
}
