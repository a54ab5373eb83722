-- What a script finds around it in Redis 7.0.
local call, try, sha1, refuse = ...
local find, getinfo = string.find, debug.getinfo

local function reply(make)
  return function(text, more)
    if type(text) ~= "string" or more ~= nil then return { err = "ERR wrong number or type of arguments" } end
    return make(text)
  end
end

--- Nobody can write to it, and `on_missing` is told when a script reads what there is not.
local function sealed(values, on_missing)
  return setmetatable({}, {
    __index = function(_, name)
      local value = values[name]
      if value == nil and on_missing then on_missing(tostring(name)) end
      return value
    end,
    __newindex = function() error("Attempt to modify a readonly table", 2) end,
  })
end

--- Refuses the `names`, which Redis has in a table and this model does not.
local function lacking(prefix, names)
  return function(name)
    if find(" " .. names .. " ", " " .. name .. " ", 1, true) then refuse(prefix .. name) end
  end
end

--- What a command raises is a table, and its text is what `pcall` returns.
local function caught(is_done, ...)
  local problem = ...
  if not is_done and type(problem) == "table" then return false, problem.err or problem end
  return is_done, ...
end

local globals = {
  redis = sealed({
    call = call,
    pcall = try,
    error_reply = reply(function(text) return { err = text:sub(text:sub(1, 1) == "-" and 2 or 1) } end),
    status_reply = reply(function(text) return { ok = text } end),
    sha1hex = sha1,
    log = function() end,
    replicate_commands = function() return true end,
    LOG_DEBUG = 0, LOG_VERBOSE = 1, LOG_NOTICE = 2, LOG_WARNING = 3,
  }, lacking("redis.", "acl_check_cmd breakpoint debug set_repl setresp REDIS_VERSION REDIS_VERSION_NUM"
    .. " REPL_ALL REPL_AOF REPL_NONE REPL_REPLICA REPL_SLAVE")),
  pcall = function(...) return caught(pcall(...)) end,
}
for _, name in ipairs({
  "assert", "error", "getmetatable", "ipairs", "next", "pairs", "rawequal", "rawget", "rawset", "select", "setmetatable",
  "tonumber", "tostring", "type", "unpack", "xpcall",
}) do
  globals[name] = _G[name]
end
for _, name in ipairs({ "load", "loadstring" }) do
  local make = _G[name]
  globals[name] = function(...)
    local made, why = make(...)
    if made then return setfenv(made, globals._G) end
    return nil, why
  end
end
math.random, math.randomseed = nil, nil
globals.math = sealed(math, lacking("math.", "random randomseed"))
globals.string, globals.table = sealed(string), sealed(table)
for _, name in ipairs({ "bit", "cjson", "cmsgpack", "coroutine", "struct" }) do
  globals[name] = sealed({}, function(field) refuse(name .. "." .. field) end)
end

local refuse_global = lacking("", "_VERSION collectgarbage gcinfo")
local function on_missing_global(name)
  refuse_global(name)
  error("Script attempted to access nonexistent global variable '" .. name .. "'", 3)
end

--- An error as the table that Redis makes of it, with the line of the script.
local function locate(problem)
  if type(problem) ~= "table" then problem = { err = "ERR " .. tostring(problem) } end
  for level = 2, 200 do
    local at = getinfo(level, "Sl")
    if not at then break end
    if at.source == "@user_script" then
      problem.line = at.currentline
      break
    end
  end
  return problem
end

--- Whether it ended well, and its result or its error.
return function(script, keys, arguments)
  globals.KEYS, globals.ARGV = keys, arguments
  globals._G = sealed(globals, on_missing_global)
  return xpcall(setfenv(script, globals._G), locate)
end
