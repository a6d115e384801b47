# SPDX-License-Identifier: Apache-2.0
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)
find_package(nlohmann_json 3.11 REQUIRED)
find_path(TIGHTFIT_YAML_INCLUDE yaml.h REQUIRED)
if(TIGHTFIT_SIMDJSON)
  find_library(TIGHTFIT_YAML_ARCHIVE libyaml.a REQUIRED)
  set(TIGHTFIT_YAML ${TIGHTFIT_YAML_ARCHIVE})
else()
  find_library(TIGHTFIT_YAML yaml REQUIRED)
endif()
add_library(tightfit::yaml UNKNOWN IMPORTED GLOBAL)
set_target_properties(tightfit::yaml PROPERTIES IMPORTED_LOCATION ${TIGHTFIT_YAML}
  INTERFACE_INCLUDE_DIRECTORIES ${TIGHTFIT_YAML_INCLUDE})
# Installed files may be used on another machine, so they have no path of this one.
set(YAML $<BUILD_INTERFACE:tightfit::yaml> $<INSTALL_INTERFACE:yaml>)

# What the C++ compiler links and the C compiler does not: libstdc++ or libc++, and libm.
set(TIGHTFIT_CXX_RUNTIME ${CMAKE_CXX_IMPLICIT_LINK_LIBRARIES})
list(REMOVE_ITEM TIGHTFIT_CXX_RUNTIME ${CMAKE_C_IMPLICIT_LINK_LIBRARIES})
list(REMOVE_DUPLICATES TIGHTFIT_CXX_RUNTIME)

# A new file belongs to the layer of its folder.
file(GLOB TIGHTFIT_SOURCES CONFIGURE_DEPENDS base/*.cpp core/*.cpp table/*.cpp kernels/*.cpp
     document/*.cpp config/*.cpp capi/*.cpp schedule/profile.cpp
     kube/quantity.cpp)  # configurations have quantities, and name plugins

# Each kernel's file is compiled for its own instruction set, and the rest for the baseline CPU. The
# kernel is chosen at runtime.
if(CMAKE_SYSTEM_PROCESSOR MATCHES "^(x86_64|AMD64)$")
  # GCC 12 warns about "undefined" vectors in its own headers (GCC bug 105593).
  set(VECTORS "$<$<CXX_COMPILER_ID:GNU>:-Wno-uninitialized;-Wno-maybe-uninitialized>")
  # Under its address sanitizer GCC 12 keeps 64-byte vectors at stack addresses that are not aligned
  # to 64 bytes and then stores to them as if they were (GCC bug 110027). Accesses outside
  # the stack stay checked.
  if(TIGHTFIT_SANITIZE MATCHES "address" AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    list(APPEND VECTORS "--param=asan-stack=0")
  endif()
  set(AVX512 "${VECTORS};-mavx512f;-mavx512bw")
  set_source_files_properties(kernels/avx2.cpp PROPERTIES COMPILE_OPTIONS "${VECTORS};-mavx2")
  set_source_files_properties(kernels/avx512.cpp PROPERTIES COMPILE_OPTIONS "${AVX512}")
  set_source_files_properties(kernels/avx512_vbmi.cpp PROPERTIES
    COMPILE_OPTIONS "${AVX512};-mavx512vbmi")
  list(FILTER TIGHTFIT_SOURCES EXCLUDE REGEX "kernels/neon")
else()
  list(FILTER TIGHTFIT_SOURCES EXCLUDE REGEX "kernels/avx")
endif()
if(NOT CMAKE_SYSTEM_PROCESSOR MATCHES "^(x86_64|AMD64|aarch64|arm64)$")
  list(FILTER TIGHTFIT_SOURCES EXCLUDE REGEX "kernels/neon")
endif()
# Other files could get the templates that such a file instantiates, so it gets no precompiled
# headers.
set_source_files_properties(kernels/avx2.cpp kernels/avx512.cpp kernels/avx512_vbmi.cpp
  kernels/neon.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON)

# So a third-party header affects no other file.
set_source_files_properties(document/json_reader.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

add_library(tightfit ${TIGHTFIT_SOURCES})
add_library(tightfit::tightfit ALIAS tightfit)
tightfit_flags(tightfit)
tightfit_precompile(tightfit)

target_include_directories(tightfit
  PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/include> $<INSTALL_INTERFACE:include>
  PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tightfit PRIVATE ${YAML} $<BUILD_INTERFACE:nlohmann_json::nlohmann_json>)
if(NOT BUILD_SHARED_LIBS AND NOT PROJECT_IS_TOP_LEVEL)
  # A parent without C++ links with the C compiler.
  foreach(library ${TIGHTFIT_CXX_RUNTIME})
    target_link_libraries(tightfit INTERFACE $<BUILD_INTERFACE:$<$<LINK_LANGUAGE:C>:${library}>>)
  endforeach()
endif()
set_target_properties(tightfit PROPERTIES VERSION ${PROJECT_VERSION} SOVERSION ${PROJECT_VERSION_MAJOR}
  # A fixed path per preset: the Go module links build/release/libtightfit.a.
  ARCHIVE_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR} LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})

# tightfit_export(LIBRARY NAMES): a shared library with only these symbols. The version script keeps
# templates of the standard library out of the symbol table; hidden visibility alone is not enough.
function(tightfit_export library names)
  target_compile_definitions(${library} PRIVATE TIGHTFIT_BUILDING_SHARED)
  if(APPLE)
    target_link_options(${library} PRIVATE LINKER:-exported_symbol,_${names} LINKER:-dead_strip_dylibs)
    return()
  endif()
  set(script ${CMAKE_CURRENT_BINARY_DIR}/${library}.map)
  file(CONFIGURE OUTPUT ${script} CONTENT "{ global: ${names}; local: *; };\n")
  target_link_options(${library} PRIVATE -Wl,--version-script=${script}
    -Wl,--exclude-libs,ALL -Wl,-z,defs -Wl,-z,relro -Wl,-z,now)
  set_target_properties(${library} PROPERTIES LINK_DEPENDS ${script})
endfunction()
if(BUILD_SHARED_LIBS)
  tightfit_export(tightfit tightfit_*)
endif()

# kube-scheduler's cycle over a whole cluster: without files, JSON and third-party code.
if(NOT BUILD_SHARED_LIBS)
  file(GLOB_RECURSE SCHEDULE_SOURCES CONFIGURE_DEPENDS schedule/*.cpp capi/cycle/*.cpp)
  list(FILTER SCHEDULE_SOURCES EXCLUDE REGEX "schedule/profile.cpp$")  # configurations name plugins
  add_library(tightfit_schedule STATIC EXCLUDE_FROM_ALL ${SCHEDULE_SOURCES})
  tightfit_flags(tightfit_schedule)
  tightfit_precompile(tightfit_schedule)
  target_include_directories(tightfit_schedule PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
  target_link_libraries(tightfit_schedule PUBLIC tightfit)
endif()

# What only a desk needs. For another architecture only with simdjson's source: Debian's library of
# that architecture would replace this machine's.
set(DESK OFF)
if((TIGHTFIT_SIMDJSON OR NOT CMAKE_CROSSCOMPILING) AND (TIGHTFIT_HPA OR (NOT BUILD_SHARED_LIBS AND
    (TIGHTFIT_CLI OR TIGHTFIT_TESTS OR TIGHTFIT_FUZZ OR TIGHTFIT_BENCH))))
  set(DESK ON)
  find_package(Threads REQUIRED)
  if(TIGHTFIT_SIMDJSON)
    set(ZLIB_USE_STATIC_LIBS ON)
    add_library(simdjson STATIC EXCLUDE_FROM_ALL ${TIGHTFIT_SIMDJSON})
    # As Debian's package defines it for its users, so that both kinds of build can share cached
    # objects.
    target_compile_definitions(simdjson PUBLIC SIMDJSON_THREADS_ENABLED=1)
    target_link_libraries(simdjson PUBLIC Threads::Threads)
    add_library(simdjson::simdjson ALIAS simdjson)
  else()
    find_package(simdjson 3.0 REQUIRED)
  endif()
  find_package(ZLIB REQUIRED)
  # Only the headers, which also serve another architecture; fmt's CMake package would not.
  find_path(TIGHTFIT_FMT_INCLUDE fmt/format.h REQUIRED)
  add_library(tightfit::fmt INTERFACE IMPORTED GLOBAL)
  target_include_directories(tightfit::fmt INTERFACE ${TIGHTFIT_FMT_INCLUDE})
  target_compile_definitions(tightfit::fmt INTERFACE FMT_HEADER_ONLY)
endif()

# Reading objects and autoscaling, with a C ABI of its own (hpa.h). Both forms of the library compile
# the inside with the same command, so that the compiler cache serves the second one.
if(DESK)
  file(GLOB_RECURSE HPA_SOURCES CONFIGURE_DEPENDS kube/*.cpp hpa/*.cpp threads/*.cpp)
  list(FILTER HPA_SOURCES EXCLUDE REGEX "kube/quantity.cpp$")  # the scoring library has it
  file(GLOB HPA_CAPI CONFIGURE_DEPENDS capi/desk/*.cpp)
  add_library(tightfit_hpa_inside STATIC EXCLUDE_FROM_ALL ${HPA_SOURCES})
  tightfit_flags(tightfit_hpa_inside)
  tightfit_precompile(tightfit_hpa_inside)
  target_include_directories(tightfit_hpa_inside PUBLIC ${CMAKE_CURRENT_SOURCE_DIR}
    ${PROJECT_SOURCE_DIR}/include)
  target_link_libraries(tightfit_hpa_inside PRIVATE ${YAML} nlohmann_json::nlohmann_json
    tightfit::fmt simdjson::simdjson Threads::Threads ZLIB::ZLIB)
  if(BUILD_SHARED_LIBS)
    # The shared scoring library hides its inside, so this one holds the parts that it uses itself. From
    # an archive the linker takes no others, and so neither simdjson nor zlib.
    target_sources(tightfit_hpa_inside PRIVATE $<TARGET_OBJECTS:tightfit>)
    add_library(tightfit_hpa SHARED ${HPA_CAPI})
    target_include_directories(tightfit_hpa
      PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/include> $<INSTALL_INTERFACE:include>)
    target_link_libraries(tightfit_hpa PRIVATE $<$<NOT:$<PLATFORM_ID:Darwin>>:-Wl,--as-needed>
      tightfit_hpa_inside)
    tightfit_export(tightfit_hpa tightfit_hpa_*)
  else()
    add_library(tightfit_hpa STATIC ${HPA_CAPI} $<TARGET_OBJECTS:tightfit_hpa_inside>)
    target_include_directories(tightfit_hpa
      PUBLIC $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}> $<INSTALL_INTERFACE:include>)
    target_link_libraries(tightfit_hpa PUBLIC tightfit PRIVATE ${YAML}
      $<BUILD_INTERFACE:nlohmann_json::nlohmann_json> $<BUILD_INTERFACE:simdjson::simdjson>
      $<BUILD_INTERFACE:ZLIB::ZLIB> $<BUILD_INTERFACE:Threads::Threads>)
  endif()
  add_library(tightfit::hpa ALIAS tightfit_hpa)
  tightfit_flags(tightfit_hpa)
  # Programs that link an archive but read no input need neither simdjson nor zlib.
  set_source_files_properties(kube/byte_source.cpp kube/complete_objects.cpp kube/object_dom.cpp
    kube/object_parts.cpp kube/object_reader.cpp kube/object_stream.cpp kube/snapshot.cpp
    kube/cluster_release.cpp kube/input_gaps.cpp kube/kubectl_errors.cpp kube/left_out_objects.cpp
    kube/list_ledger.cpp kube/live_cluster.cpp kube/pseudonyms.cpp kube/redaction.cpp
    kube/stored_record.cpp kube/trace_table.cpp kube/well_known.cpp
    PROPERTIES UNITY_GROUP kube_input)
  set_source_files_properties(kube/cel_evaluation.cpp kube/cel_parser.cpp kube/device_counts.cpp
    kube/device_inventory.cpp kube/device_redaction.cpp kube/resolve_devices.cpp
    kube/semantic_version.cpp PROPERTIES UNITY_GROUP kube_devices)
  if(NOT TIGHTFIT_HPA)
    set_target_properties(tightfit_hpa PROPERTIES EXCLUDE_FROM_ALL ON)
  endif()
  set_target_properties(tightfit_hpa PROPERTIES EXPORT_NAME hpa
    VERSION ${PROJECT_VERSION} SOVERSION ${PROJECT_VERSION_MAJOR}
    ARCHIVE_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR} LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
endif()

# The rest of it: simulating, advising, reporting.
if(DESK AND NOT BUILD_SHARED_LIBS)
  file(GLOB_RECURSE DESK_SOURCES CONFIGURE_DEPENDS lint/*.cpp explain/*.cpp
    simulate/*.cpp report/*.cpp)
  add_library(tightfit_desk STATIC EXCLUDE_FROM_ALL ${DESK_SOURCES})
  tightfit_flags(tightfit_desk)
  tightfit_precompile(tightfit_desk)
  tightfit_small(tightfit_desk)
  target_link_libraries(tightfit_desk PUBLIC tightfit_hpa tightfit_schedule tightfit::fmt
    PRIVATE nlohmann_json::nlohmann_json)
endif()

# The command line, and kubectl's plugin: the same file by another name.
if(NOT BUILD_SHARED_LIBS AND TIGHTFIT_CLI)
  find_package(CLI11 2.1 REQUIRED)
  find_path(TIGHTFIT_SPDLOG spdlog/spdlog.h REQUIRED)  # header-only, so not needed at runtime
  file(GLOB CLI_SOURCES CONFIGURE_DEPENDS cli/*.cpp)
  # What `validate --suggest` prints, and what works as a name in place of a file.
  file(GLOB POLICY_FILES CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/configs/policies/*.yaml)
  foreach(file IN LISTS POLICY_FILES)
    get_filename_component(policy ${file} NAME_WE)
    file(READ ${file} text)
    string(APPEND READY_POLICIES "      {\"${policy}\", R\"yaml(${text})yaml\"},\n")
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
  endforeach()
  configure_file(cli/ready_policies.cpp.in ready_policies.cpp @ONLY)
  add_executable(tightfit_cli ${CLI_SOURCES} ${CMAKE_CURRENT_BINARY_DIR}/ready_policies.cpp)
  tightfit_flags(tightfit_cli)
  tightfit_precompile(tightfit_cli)
  target_compile_definitions(tightfit_cli PRIVATE SPDLOG_FMT_EXTERNAL)
  target_include_directories(tightfit_cli SYSTEM PRIVATE ${TIGHTFIT_SPDLOG})
  tightfit_small(tightfit_cli)
  target_link_libraries(tightfit_cli PRIVATE tightfit_desk CLI11::CLI11 nlohmann_json::nlohmann_json)
  if(TIGHTFIT_SIMDJSON AND NOT APPLE)
    target_link_options(tightfit_cli PRIVATE -static-pie -s)
  endif()
  set_target_properties(tightfit_cli PROPERTIES OUTPUT_NAME tightfit
    RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
  add_custom_command(TARGET tightfit_cli POST_BUILD
    COMMAND ${CMAKE_COMMAND} -E create_symlink tightfit ${PROJECT_BINARY_DIR}/bin/kubectl-tightfit
    COMMAND ${CMAKE_COMMAND} "-DTIGHTFIT=${CMAKE_CROSSCOMPILING_EMULATOR};$<TARGET_FILE:tightfit_cli>"
      -DOUT=${PROJECT_BINARY_DIR}/share -P ${CMAKE_CURRENT_SOURCE_DIR}/cmake/WriteCliFiles.cmake VERBATIM)
  install(TARGETS tightfit_cli RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT cli)
  install(FILES ${PROJECT_BINARY_DIR}/bin/kubectl-tightfit
    DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT cli)
  set(CLI_FILES ${PROJECT_BINARY_DIR}/share)
  install(PROGRAMS ${CLI_FILES}/kubectl_complete-tightfit
    DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT cli)
  install(DIRECTORY ${CLI_FILES}/man/ DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 COMPONENT cli)
  install(FILES ${CLI_FILES}/tightfit.bash RENAME tightfit
    DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions COMPONENT cli)
  install(FILES ${CLI_FILES}/_tightfit DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/site-functions
    COMPONENT cli)
  install(DIRECTORY ${PROJECT_SOURCE_DIR}/configs/schema/
    DESTINATION ${CMAKE_INSTALL_DATADIR}/tightfit/schema COMPONENT cli)
  install(FILES ${PROJECT_SOURCE_DIR}/configs/examples/cluster.json
    DESTINATION ${CMAKE_INSTALL_DOCDIR}/examples COMPONENT cli)
  install(FILES ${CLI_FILES}/tightfit.fish
    DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d COMPONENT cli)
endif()

# Installation: headers, libraries, find_package and pkg-config.
set(TIGHTFIT_CMAKE_DIR ${CMAKE_INSTALL_LIBDIR}/cmake/tightfit)
# A program that links a static library must also link that library's dependencies, with any
# compiler. Paths are relative, so that the installed folder can move.
set(TIGHTFIT_PC_LIBS "-ltightfit")
if(NOT BUILD_SHARED_LIBS)
  list(JOIN TIGHTFIT_CXX_RUNTIME " -l" runtime)
  string(APPEND TIGHTFIT_PC_LIBS " -lyaml -l${runtime}")
endif()
file(RELATIVE_PATH TIGHTFIT_PC_PREFIX /${CMAKE_INSTALL_LIBDIR}/pkgconfig /)

# tightfit_install(LIBRARY HEADER PKG_CONFIG): installs one library.
function(tightfit_install library header pkg_config)
  install(TARGETS ${library} EXPORT ${library}Targets
    LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR} ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR})
  install(FILES ${PROJECT_SOURCE_DIR}/include/tightfit/${header}
    DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/tightfit)
  install(EXPORT ${library}Targets NAMESPACE tightfit:: DESTINATION ${TIGHTFIT_CMAKE_DIR})
  configure_file(cmake/${pkg_config}.in ${pkg_config} @ONLY)
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/${pkg_config}
    DESTINATION ${CMAKE_INSTALL_LIBDIR}/pkgconfig)
endfunction()
tightfit_install(tightfit tightfit.h tightfit.pc)
if(TIGHTFIT_HPA)
  tightfit_install(tightfit_hpa hpa.h tightfit-hpa.pc)
endif()
configure_package_config_file(cmake/tightfitConfig.cmake.in tightfitConfig.cmake
  INSTALL_DESTINATION ${TIGHTFIT_CMAKE_DIR})
write_basic_package_version_file(tightfitConfigVersion.cmake COMPATIBILITY SameMinorVersion)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/tightfitConfig.cmake
  ${CMAKE_CURRENT_BINARY_DIR}/tightfitConfigVersion.cmake DESTINATION ${TIGHTFIT_CMAKE_DIR})
