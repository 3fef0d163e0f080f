# CAFNODE_SANITIZE=address,undefined builds everything with those sanitizers; a finding ends the program.
if(CAFNODE_SANITIZE)
  add_compile_options(-fsanitize=${CAFNODE_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
  add_link_options(-fsanitize=${CAFNODE_SANITIZE})
  # The same checks as calls instead of inline: a fifth less to compile.
  add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=asan-instrumentation-with-call-threshold=0>)
  if(CAFNODE_SANITIZE MATCHES "undefined")
    # CAF 0.17.6 binds a reference to a null pointer when it spawns a function (caf/detail/init_fun_factory.hpp), and
    # its library is built without the type information that the vptr check wants.
    add_compile_options(-fno-sanitize=null,vptr)
  endif()
endif()

# UBSan's checks of each pointer take half of the time of generating code. They stay in the libraries that work on raw
# bytes; elsewhere ASan guards the accesses.
function(cafnode_narrow_sanitizers target)
  set(raw_bytes "^cafnode_(base|conf|etcd_gateway|gateway|hosting|identity|net|replication|store|venues)($|_)")
  if(CAFNODE_SANITIZE MATCHES "address" AND NOT target MATCHES "${raw_bytes}")
    target_compile_options(${target} PRIVATE -fno-sanitize=alignment,pointer-overflow,object-size)
  endif()
endfunction()
