use crate::Notes;
use crate::entry::notes;

pub(super) const NOTES: Notes = notes!("lock");
