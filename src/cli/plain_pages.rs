//! `faultline plain-pages`: writes the lessons' plain pages into a built site.

use std::path::PathBuf;
use std::{fs, io};

use clap::Args;
use faultline_player::base::route::PLAIN_PAGES;

use crate::page::sections::learn::plain::files;

#[derive(Args)]
pub(super) struct PlainPages {
    /// The folder of the built site, which is changed
    site: PathBuf,
    /// The address at which the site will be
    #[arg(long, value_parser = folder_address)]
    site_url: Option<String>,
}

impl PlainPages {
    pub(super) fn write(&self) -> io::Result<()> {
        let index = self.site.join("index.html");
        let (page, mark) = (
            fs::read_to_string(&index)?,
            format!("<meta name=\"{PLAIN_PAGES}\" content=\"learn/\">"),
        );
        for (path, text) in files::all(self.site_url.as_deref()) {
            let file = self.site.join(path);
            fs::create_dir_all(file.parent().unwrap_or(&self.site))?;
            fs::write(file, text)?;
        }
        fs::write(index, page.replace(&mark, "").replacen("</head>", &(mark + "</head>"), 1))
    }
}

/// Parses the site's address as copied from a browser, and ends it with a slash.
fn folder_address(text: &str) -> Result<String, String> {
    let address = text.trim().split(['?', '#']).next().unwrap_or_default();
    let address = address.trim_end_matches("/index.html").trim_end_matches('/');
    match address.split_once("://") {
        Some((scheme, _)) if ["http", "https"].contains(&&*scheme.to_lowercase()) => {
            Ok(format!("{address}/"))
        }
        _ => Err("give the whole address, such as https://example.org/faultline/".into()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_is_read_as_people_copy_it() {
        for end in ["", "/", "/index.html", "/#learn", "/?present "] {
            let address = folder_address(&format!("https://example.org/faultline{end}"));
            assert_eq!(address.as_deref(), Ok("https://example.org/faultline/"));
        }
        assert!(folder_address("example.org").is_err());
    }
}
