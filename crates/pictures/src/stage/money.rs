//! Draws money as numbers and coins: an amount in a line, a cached copy, and a large wallet.

use faultline_arenas::ledger::Cents;
use faultline_arenas::wording::Phrase;
use faultline_engine::words::stage as words;

use super::items::{Column, LINE};
use super::pen::{WRONG, around, bold, plain};

/// The most coins beside an amount. `MOST_IN_WALLET` is the limit for a wallet's row of coins.
const MOST_COINS: i64 = 10;
const MOST_IN_WALLET: i64 = 30;

impl Column<'_> {
    pub(super) fn copy(&mut self, amount: Cents, but: Option<&Phrase>) -> f64 {
        let Some(but) = but else { return self.amount("s-ink", &words::COPY.into(), amount) };
        let first = self.pen.shapes.len();
        self.pen.colour = WRONG;
        let mut h = self.amount("s-own", &words::COPY.into(), amount);
        h += self.centred("s-own", plain(13.5), h, &self.said(but)) + 2.0;
        self.pen.behind(first, "s-soft", self.grown(h, 3.0), 8.0);
        h
    }

    /// Draws money as a number and as coins. The coins that are gone since the start leave their outlines.
    pub(super) fn amount(&mut self, paint: &'static str, label: &Phrase, amount: Cents) -> f64 {
        let (name, value) = (self.said(label), amount.to_string());
        let font = bold(if self.w < 170.0 { 14.0 } else { 16.0 }).right();
        let (named, y) = (plain(14.0).width(&name).max(32.0) + 6.0, self.y + LINE / 2.0);
        let room = self.w - named - font.width(&value) - 4.0;
        if room < 0.0 {
            return self.pair(paint, (0.0, 0.0), &name, &value);
        }
        self.pen.text(paint, plain(14.0), (self.x, y), named, &name);
        self.pen.text(paint, font, (self.x + self.w, y), self.w, &value);
        let coins = |amount: Cents| (amount.0 / self.survey.coin.0).clamp(0, MOST_COINS);
        let places = coins(self.fullest(label, amount));
        let apart = ((room - 14.0) / (places - 1).max(1) as f64).min(13.0);
        if apart < 3.0 {
            return LINE;
        }
        for nth in (0..places).rev() {
            let paint = if nth < coins(amount) { "s-coin" } else { "s-spent" };
            self.pen.disc(paint, (self.x + named + 7.0 + apart * nth as f64, y), 6.5);
        }
        LINE
    }

    /// Draws a balance in large digits above its coins. Coins that are owed have a minus sign.
    #[inline(never)]
    pub(super) fn wallet(&mut self, label: &Phrase, amount: Cents) -> f64 {
        let (value, y) = (amount.to_string(), self.y + 14.0);
        let font = bold((self.w / 8.0).min(22.0) + if amount.0 < 0 { 5.0 } else { 0.0 }).right();
        let room = self.w - font.width(&value) - 8.0;
        self.pen.text("s-ink", plain(15.0), (self.x + 2.0, y), room, &self.said(label));
        self.pen.text("s-ink", font, (self.x + self.w - 2.0, y), self.w, &value);
        let coins = |cents: i64| (cents / self.survey.coin.0).clamp(0, MOST_IN_WALLET);
        let (had, owed) = (coins(self.fullest(label, amount).0), coins(-amount.0));
        let apart = ((self.w - 19.0) / (had + owed - 1).max(1) as f64).min(16.0);
        for nth in (0..had + owed).rev() {
            let centre = (self.x + 9.5 + apart * nth as f64, y + 22.0);
            if nth < had {
                self.pen.disc(
                    if nth < coins(amount.0) { "s-coin" } else { "s-spent" },
                    centre,
                    7.5,
                );
            } else {
                self.pen.disc("s-ink", centre, 7.0);
                self.pen.rect("s-on", around(centre, 6.0, 2.0), 0.0);
            }
        }
        46.0
    }

    /// Returns the larger of `amount` and the opening amount under the same label.
    fn fullest(&self, label: &Phrase, amount: Cents) -> Cents {
        let mut openings = self.survey.scales[self.node.index()].opening.iter();
        openings.find(|(known, _)| known == label).map_or(amount, |(_, first)| amount.max(*first))
    }
}
