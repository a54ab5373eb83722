//! Draws bar charts side by side: a row for each name, and a column for each kind of count.

use super::{COLOURS, Drawing, TextAnchor};

const LEFT: f64 = 220.0;
const COLUMN: f64 = 150.0;
/// The length of the longest bar. The rest of the column is for its number.
const LONGEST: f64 = 112.0;
const TOP: f64 = 92.0;
const ROW: f64 = 22.0;

pub struct Bars {
    pub title: String,
    pub gloss: String,
    pub heads: Vec<String>,
    pub rows: Vec<(String, Vec<usize>)>,
}

impl Bars {
    pub fn draw(&self) -> Drawing {
        let width = LEFT + COLUMN * self.heads.len() as f64;
        let height = TOP + ROW * self.rows.len() as f64;
        let mut drawing = Drawing::new(&self.title, width as u32, height as u32);
        drawing.text((8.0, 42.0), TextAnchor::Start, &self.gloss);
        for (nth, (name, _)) in self.rows.iter().enumerate() {
            let y = TOP + ROW * nth as f64;
            drawing.text((LEFT - 10.0, y + 4.0), TextAnchor::End, name);
        }
        for (column, head) in self.heads.iter().enumerate() {
            let x = LEFT + COLUMN * column as f64;
            let value =
                |(_, values): &(String, Vec<usize>)| values.get(column).copied().unwrap_or(0);
            let most = self.rows.iter().map(value).max().unwrap_or(0).max(1);
            drawing.text((x, TOP - 22.0), TextAnchor::Start, head);
            for (nth, row) in self.rows.iter().enumerate() {
                let (y, value) = (TOP + ROW * nth as f64, value(row));
                let length = LONGEST * value as f64 / most as f64;
                let colour = COLOURS[column % COLOURS.len()];
                drawing.add(format_args!(
                    "<rect x=\"{x}\" y=\"{:.1}\" width=\"{length:.1}\" height=\"12\" rx=\"2\" fill=\"{colour}\"/>",
                    y - 6.0
                ));
                drawing.text((x + length + 5.0, y + 4.0), TextAnchor::Start, &value.to_string());
            }
        }
        drawing
    }
}
