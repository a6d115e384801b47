# SPDX-License-Identifier: Apache-2.0
# For the preset dev. After one edit, copying the debug information of all other files would take
# much longer than compiling. So it stays beside the objects, and archives only name their objects.
# Such archives cannot be installed.
if(NOT LINUX)
  return()
endif()
add_compile_options(-gsplit-dwarf)
set(CMAKE_CXX_ARCHIVE_CREATE "<CMAKE_AR> qcT <TARGET> <OBJECTS>")
set(CMAKE_CXX_ARCHIVE_APPEND "<CMAKE_AR> qT <TARGET> <OBJECTS>")
set(CMAKE_CXX_ARCHIVE_FINISH "")

include(CheckLinkerFlag)
foreach(linker mold lld gold)
  check_linker_flag(CXX -fuse-ld=${linker} TIGHTFIT_HAS_${linker})
  if(TIGHTFIT_HAS_${linker})
    add_link_options(-fuse-ld=${linker})
    break()
  endif()
endforeach()
