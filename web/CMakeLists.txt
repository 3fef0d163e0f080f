# The dashboard page, bundled by esbuild and compiled into caf-node.
set(CAFNODE_PAGE AUTO CACHE STRING "Build the dashboard page: ON, OFF, or AUTO for wherever npm is found")
function(cafnode_is_recent_node result program)
  execute_process(COMMAND "${program}" --print process.versions.node OUTPUT_VARIABLE version ERROR_QUIET)
  if(NOT version VERSION_GREATER_EQUAL 26)
    set(${result} FALSE PARENT_SCOPE)
  endif()
endfunction()

if(CAFNODE_PAGE)
  find_program(CAFNODE_NODE NAMES node nodejs VALIDATOR cafnode_is_recent_node)
  find_program(CAFNODE_NPM npm)
endif()

if(CAFNODE_PAGE AND CAFNODE_NODE AND CAFNODE_NPM)
  set(packages "${CMAKE_CURRENT_SOURCE_DIR}/node_modules/.package-lock.json")
  add_custom_command(OUTPUT "${packages}"
    COMMAND "${CAFNODE_NPM}" ci --ignore-scripts --no-audit --no-fund --loglevel=error
    DEPENDS package-lock.json WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}"
    COMMENT "Installing the page's packages; without a registry, configure with -DCAFNODE_PAGE=OFF")
  file(GLOB_RECURSE page_sources CONFIGURE_DEPENDS src/*)
  set(source "${CMAKE_CURRENT_BINARY_DIR}/embedded_page.cpp")
  add_custom_command(OUTPUT "${source}"
    COMMAND "${CAFNODE_NODE}" build.mjs "${source}"
    DEPENDS build.mjs tsconfig.json "${packages}" ${page_sources} WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}"
    COMMENT "Bundling the page")
  add_custom_target(page DEPENDS "${source}")
else()
  if(CAFNODE_PAGE STREQUAL "AUTO")
    message(WARNING "Node.js 26 with npm was not found: caf-node is built without its dashboard page")
  elseif(CAFNODE_PAGE)
    message(FATAL_ERROR "CAFNODE_PAGE needs Node.js 26 or later with npm")
  endif()
  set(source no_page.cpp)
  add_custom_target(page)
endif()

# Not a cafnode_module: a generated source cannot be sorted into batches before it exists.
add_library(cafnode_page STATIC "${source}")
add_dependencies(cafnode_page page)
add_library(cafnode::page ALIAS cafnode_page)
target_link_libraries(cafnode_page PUBLIC cafnode::control)
set_target_properties(cafnode_page PROPERTIES UNITY_BUILD OFF)
