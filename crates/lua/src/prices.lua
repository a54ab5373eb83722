-- Charges in advance for those functions of Lua's library whose work is not bounded by the size of a script's largest value.
-- The steps are those of `meter.rs`.
local spend, reserve, exceed, compile = ...
local find, gsub = string.find, string.gsub

--- A step of matching a pattern may read this many bytes.
local LONGEST_REACH = 128
--- The interpreter does not count the steps of a match that ends in an error.
local STEPS_TO_FAIL = 1000000

local function length(value)
  return type(value) == "string" and #value or type(value) == "number" and 24 or 0
end

local function number(value, default)
  return math.abs(tonumber(value) or default or 0)
end

--- With holes, a list can be far longer than its memory.
local function size(list)
  return type(list) == "table" and #list or 0
end

--- The length of a list's elements, each with a separator.
local function total(list, separator, first, last)
  local sum, between = 0, length(separator)
  for at = math.modf(tonumber(first) or 1), tonumber(last) or #list do
    local value = rawget(list, at)
    if value == nil then break end
    sum = sum + length(value) + between
  end
  return sum
end

--- Returns a function's results, or raises its error as if the script had called it directly.
local function finish(name, is_done, ...)
  if is_done then return ... end
  spend(STEPS_TO_FAIL)
  local problem = ...
  if type(problem) == "string" then problem = gsub(problem, "^(bad argument #%d+ to )'.-'", "%1'" .. name .. "'") end
  error(problem, 0)
end

--- Replaces a function by one that calls `charge` with its arguments first.
local function priced(library, name, charge)
  local free = library[name]
  library[name] = function(...)
    charge(...)
    return finish(name, pcall(free, ...))
  end
end

local function matching(text, pattern)
  local reach = length(pattern)
  -- A balance and a repeated capture can each read the whole text.
  if type(pattern) == "string" and find(pattern, "%%[b1-9]") then reach = reach + length(text) end
  if reach > LONGEST_REACH then exceed("has a pattern that reads over " .. LONGEST_REACH .. " bytes at once") end
  spend(length(text) * reach / 32)
end

priced(string, "find", matching)
priced(string, "match", matching)
priced(string, "byte", function(text, _, last) spend(last and length(text) or 0) end)
priced(string, "rep", function(text, times)
  times = math.max(tonumber(times) or 0, 0)
  reserve(length(text) * times)
  spend(times / 8)
end)
priced(string, "format", function(...)
  -- `%q` writes up to four letters for one.
  reserve(4 * total({ ... }))
end)
priced(table, "concat", function(list, ...)
  if type(list) == "table" then reserve(total(list, ...)) end
end)
priced(table, "sort", function(list)
  if type(list) == "table" then spend((#list + total(list) / 256) * math.log(#list + 1) * 4) end
end)
priced(table, "insert", function(list, place, ...)
  if select("#", ...) > 0 then spend(size(list) + number(place)) end
end)
priced(table, "remove", function(list, place) spend(place and size(list) or 0) end)
priced(table, "foreachi", function(list) spend(size(list) * 20) end)
priced(_G, "unpack", function(list, first, last) spend(number(first) + number(last, size(list))) end)

local gmatch = string.gmatch
function string.gmatch(text, pattern)
  matching(text, pattern)
  local next_match = finish("gmatch", pcall(gmatch, text, pattern))
  return function() return finish("gmatch", pcall(next_match)) end
end
string.gfind = string.gmatch

function string.gsub(text, pattern, by, most)
  matching(text, pattern)
  local paid, bytes = by, 0
  if type(by) == "function" or type(by) == "table" then
    paid = function(...)
      local value
      if type(by) == "table" then value = by[(...)] else value = by(...) end
      bytes = bytes + length(value)
      reserve(bytes)
      return value
    end
  else
    -- Each match writes `by`, in which every other letter can stand for a capture.
    local _, matches = finish("gsub", pcall(gsub, text, pattern, "", most))
    local has_captures = type(by) == "string" and find(by, "%", 1, true)
    reserve(length(by) * (4 * matches + (has_captures and length(text) or 0)))
  end
  return finish("gsub", pcall(gsub, text, pattern, paid, most))
end

local free_loadstring, concat = loadstring, table.concat
local function load_text(text, name)
  compile(text)
  -- Redis reads no bytecode. After a space, it is text with a wrong first letter.
  return free_loadstring(find(text, "^\27") and " " .. text or text, name)
end

function loadstring(...)
  local text, name = ...
  if length(text) == 0 then return finish("loadstring", pcall(free_loadstring, ...)) end
  return finish("loadstring", pcall(load_text, tostring(text), name or text))
end

--- Joins the pieces that the reader of `load` returns.
local function read_all(reader)
  local pieces = {}
  while true do
    local piece = reader()
    if piece == nil or piece == "" then return concat(pieces) end
    if length(piece) == 0 then error("reader function must return a string", 0) end
    pieces[#pieces + 1] = piece
  end
end

function load(...)
  local reader, name = ...
  if type(reader) ~= "function" then
    local got = select("#", ...) == 0 and "no value" or type(reader)
    error("bad argument #1 to 'load' (function expected, got " .. got .. ")", 0)
  end
  local is_read, text = pcall(read_all, reader)
  if not is_read then return nil, text end
  return finish("load", pcall(load_text, text, name or "=(load)"))
end
