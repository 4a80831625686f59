; made from e2060b8dbc084a3979b9f13fd6e91f0d4539d4088e78a2acf8bad9444358b658
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define noundef i64 @index_entries(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 64
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = icmp slt i64 %5, %1
  br i1 %6, label %7, label %167
7:
  %8 = add i64 %0, 56
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add i64 %0, 48
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp slt i64 %10, %13
  br i1 %14, label %15, label %167
15:
  %16 = inttoptr i64 %0 to ptr
  %17 = add i64 %0, 16
  %18 = inttoptr i64 %17 to ptr
  %19 = add i64 %0, 8
  %20 = inttoptr i64 %19 to ptr
  br label %21
21:
  %22 = phi i64 [ %13, %15 ], [ %148, %147 ]
  %23 = phi i64 [ %5, %15 ], [ %165, %147 ]
  %24 = load i64, ptr %16, align 8
  %25 = add nsw i64 %24, %23
  %26 = add nsw i64 %25, 1
  %27 = inttoptr i64 %25 to ptr
  %28 = load i8, ptr %27, align 1
  %29 = zext i8 %28 to i64
  %30 = xor i64 %29, -7046029254386353131
  %31 = zext i64 %30 to i128
  %32 = mul nuw i128 %31, 15485907386658061715
  %33 = lshr i128 %32, 64
  %34 = xor i128 %33, %32
  %35 = trunc i128 %34 to i64
  %36 = and i64 %29, 248
  %37 = add nsw i64 %36, %26
  %38 = icmp eq i64 %36, 0
  %39 = lshr i64 %29, 3
  %40 = select i1 %38, i64 0, i64 %39
  %41 = icmp eq i64 %40, 0
  br i1 %41, label %42, label %80
42:
  %43 = phi i64 [ %35, %21 ], [ %93, %80 ]
  %44 = inttoptr i64 %37 to ptr
  %45 = load i64, ptr %44, align 1
  %46 = shl nuw nsw i64 %29, 3
  %47 = and i64 %46, 56
  %48 = shl nsw i64 -1, %47
  %49 = xor i64 %48, -1
  %50 = and i64 %45, %49
  %51 = xor i64 %50, %43
  %52 = zext i64 %51 to i128
  %53 = mul nuw i128 %52, 15485907386658061715
  %54 = lshr i128 %53, 64
  %55 = and i128 %53, 18446744073709551615
  %56 = xor i128 %54, %55
  %57 = mul nuw i128 %56, 15485907386658061715
  %58 = lshr i128 %57, 64
  %59 = xor i128 %58, %57
  %60 = trunc i128 %59 to i64
  %61 = lshr i64 %60, 2
  %62 = load i64, ptr %18, align 8
  %63 = shl nsw i64 %22, 1
  %64 = add i64 %63, 4611686018427387903
  %65 = and i64 %61, %64
  %66 = shl nsw i64 %65, 3
  %67 = add nsw i64 %66, %62
  %68 = inttoptr i64 %67 to ptr
  %69 = load atomic i64, ptr %68 acquire, align 8
  %70 = load i64, ptr %20, align 8
  %71 = icmp eq i64 %69, 0
  br i1 %71, label %150, label %72
72:
  %73 = load i64, ptr %16, align 8
  %74 = shl i64 %69, 2
  %75 = add i64 %70, %74
  %76 = inttoptr i64 %75 to ptr
  %77 = load i32, ptr %76, align 4
  %78 = zext i32 %77 to i64
  %79 = add nsw i64 %73, %78
  br label %95
80:
  %81 = phi i64 [ %93, %80 ], [ %35, %21 ]
  %82 = phi i64 [ %84, %80 ], [ %39, %21 ]
  %83 = phi i64 [ %85, %80 ], [ %26, %21 ]
  %84 = add nsw i64 %82, -1
  %85 = add i64 %83, 8
  %86 = inttoptr i64 %83 to ptr
  %87 = load i64, ptr %86, align 1
  %88 = xor i64 %87, %81
  %89 = zext i64 %88 to i128
  %90 = mul nuw i128 %89, 15485907386658061715
  %91 = lshr i128 %90, 64
  %92 = xor i128 %91, %90
  %93 = trunc i128 %92 to i64
  %94 = icmp samesign ugt i64 %82, 1
  br i1 %94, label %80, label %42
95:
  %96 = phi i64 [ %145, %127 ], [ %79, %72 ]
  %97 = phi i64 [ %139, %127 ], [ %70, %72 ]
  %98 = phi ptr [ %136, %127 ], [ %68, %72 ]
  %99 = phi i64 [ %128, %127 ], [ %61, %72 ]
  %100 = inttoptr i64 %96 to ptr
  %101 = load i8, ptr %100, align 1
  %102 = icmp eq i8 %101, %28
  br i1 %102, label %103, label %127
103:
  %104 = add nsw i64 %96, 1
  br label %105
105:
  %106 = phi i64 [ 0, %103 ], [ %119, %117 ]
  %107 = phi i64 [ %40, %103 ], [ %118, %117 ]
  %108 = icmp sgt i64 %107, 0
  br i1 %108, label %117, label %109
109:
  %110 = add nsw i64 %104, %36
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 1
  %113 = load i64, ptr %44, align 1
  %114 = xor i64 %113, %112
  %115 = and i64 %114, %49
  %116 = icmp eq i64 %115, 0
  br i1 %116, label %150, label %127
117:
  %118 = add nsw i64 %107, -1
  %119 = add nuw nsw i64 %106, 8
  %120 = add nsw i64 %106, %104
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 1
  %123 = add nsw i64 %106, %26
  %124 = inttoptr i64 %123 to ptr
  %125 = load i64, ptr %124, align 1
  %126 = icmp eq i64 %122, %125
  br i1 %126, label %105, label %127
127:
  %128 = add nuw nsw i64 %99, 1
  %129 = load i64, ptr %18, align 8
  %130 = load i64, ptr %12, align 8
  %131 = shl nsw i64 %130, 1
  %132 = add i64 %131, 9223372036854775807
  %133 = and i64 %132, %128
  %134 = shl nsw i64 %133, 3
  %135 = add nsw i64 %134, %129
  %136 = inttoptr i64 %135 to ptr
  %137 = load atomic i64, ptr %136 acquire, align 8
  %138 = load i64, ptr %16, align 8
  %139 = load i64, ptr %20, align 8
  %140 = shl i64 %137, 2
  %141 = add i64 %139, %140
  %142 = inttoptr i64 %141 to ptr
  %143 = load i32, ptr %142, align 4
  %144 = zext i32 %143 to i64
  %145 = add nsw i64 %138, %144
  %146 = icmp eq i64 %137, 0
  br i1 %146, label %150, label %95
147:
  %148 = load i64, ptr %12, align 8
  %149 = icmp slt i64 %164, %148
  br i1 %149, label %21, label %167
150:
  %151 = phi ptr [ %68, %42 ], [ %136, %127 ], [ %98, %109 ]
  %152 = phi i64 [ %70, %42 ], [ %139, %127 ], [ %97, %109 ]
  %153 = load i8, ptr %27, align 1
  %154 = zext i8 %153 to i64
  %155 = load i64, ptr %9, align 8
  %156 = load i64, ptr %4, align 8
  %157 = trunc i64 %156 to i32
  %158 = shl i64 %155, 2
  %159 = add i64 %158, %152
  %160 = inttoptr i64 %159 to ptr
  store i32 %157, ptr %160, align 4
  store atomic i64 %155, ptr %151 release, align 8
  %161 = load i64, ptr %4, align 8
  %162 = add nuw nsw i64 %154, 1
  %163 = add i64 %162, %161
  store atomic i64 %163, ptr %4 release, align 8
  %164 = add nsw i64 %155, 1
  store atomic i64 %164, ptr %9 release, align 8
  %165 = load i64, ptr %4, align 8
  %166 = icmp slt i64 %165, %1
  br i1 %166, label %147, label %167
167:
  ret i64 0
}
declare ptr @llvm.frameaddress.p0(i32 immarg)
define internal fastcc void @0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = alloca i64, align 8
  store i64 0, ptr %8, align 8
  %9 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %10 = ptrtoint ptr %9 to i64
  %11 = add i64 %1, 128
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp sgt i64 %13, %10
  br i1 %14, label %15, label %17
15:
  %16 = phi i64 [ %6, %7 ], [ %5, %17 ], [ %461, %460 ], [ %458, %457 ]
  store i64 %16, ptr %0, align 8
  ret void
17:
  %18 = icmp slt i64 %4, 1
  br i1 %18, label %15, label %19
19:
  %20 = add i64 %2, 32
  %21 = inttoptr i64 %20 to ptr
  %22 = add i64 %2, 48
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %1, 32
  %25 = inttoptr i64 %24 to ptr
  %26 = add i64 %2, 40
  %27 = inttoptr i64 %26 to ptr
  %28 = add i64 %2, 56
  %29 = inttoptr i64 %28 to ptr
  %30 = add i64 %2, 64
  %31 = inttoptr i64 %30 to ptr
  %32 = add i64 %2, 16
  %33 = inttoptr i64 %32 to ptr
  %34 = inttoptr i64 %2 to ptr
  %35 = add i64 %2, 8
  %36 = inttoptr i64 %35 to ptr
  br label %460
37:
  %38 = shl i64 %462, 2
  %39 = add i64 %38, %3
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = zext i32 %41 to i64
  %43 = and i64 %42, 3
  %44 = icmp ne i64 %43, 0
  %45 = icmp eq i32 %41, 0
  %46 = or i1 %45, %44
  br i1 %46, label %47, label %58
47:
  %48 = icmp ugt i32 %41, 127
  br i1 %48, label %49, label %451
49:
  %50 = phi i64 [ %56, %49 ], [ %42, %47 ]
  %51 = phi i64 [ %55, %49 ], [ %461, %47 ]
  %52 = trunc i64 %50 to i8
  %53 = or i8 %52, -128
  %54 = inttoptr i64 %51 to ptr
  store i8 %53, ptr %54, align 1
  %55 = add nsw i64 %51, 1
  %56 = lshr i64 %50, 7
  %57 = icmp samesign ugt i64 %50, 16383
  br i1 %57, label %49, label %451
58:
  %59 = lshr i64 %42, 3
  %60 = load i64, ptr %21, align 8
  %61 = load i64, ptr %23, align 8
  %62 = add i64 %61, 536870911
  %63 = and i64 %62, %59
  %64 = shl nuw nsw i64 %63, 3
  %65 = add nsw i64 %64, %60
  %66 = inttoptr i64 %65 to ptr
  %67 = load atomic i64, ptr %66 acquire, align 8
  %68 = trunc i64 %67 to i32
  %69 = icmp eq i32 %41, %68
  br i1 %69, label %465, label %70
70:
  %71 = load i64, ptr %25, align 8
  %72 = shl nuw nsw i64 %42, 1
  %73 = add nsw i64 %71, %72
  %74 = inttoptr i64 %73 to ptr
  %75 = load i32, ptr %74, align 4
  %76 = lshr i32 %75, 1
  %77 = zext nneg i32 %76 to i64
  %78 = and i32 %41, 4
  %79 = icmp eq i32 %78, 0
  %80 = lshr exact i32 %78, 2
  %81 = zext nneg i32 %80 to i64
  %82 = shl nuw nsw i64 %77, 4
  %83 = shl nuw nsw i64 %81, 3
  %84 = or disjoint i64 %82, %83
  %85 = or disjoint i64 %84, 4
  %86 = icmp ugt i32 %75, 15
  br i1 %86, label %477, label %486
87:
  %88 = sub nsw i64 %498, %461
  %89 = icmp slt i64 %88, 256
  br i1 %89, label %90, label %457
90:
  %91 = load i64, ptr %25, align 8
  %92 = add nsw i64 %91, %72
  %93 = inttoptr i64 %92 to ptr
  %94 = load i32, ptr %93, align 4
  %95 = lshr i32 %94, 1
  %96 = zext nneg i32 %95 to i64
  br i1 %79, label %108, label %97
97:
  %98 = add i64 %92, 4
  %99 = inttoptr i64 %98 to ptr
  %100 = load i32, ptr %99, align 4
  %101 = zext i32 %100 to i64
  %102 = shl nuw nsw i64 %101, 1
  %103 = add i64 %91, 4
  %104 = add i64 %103, %102
  %105 = inttoptr i64 %104 to ptr
  %106 = load i32, ptr %105, align 4
  %107 = zext i32 %106 to i64
  br label %108
108:
  %109 = phi i64 [ %107, %97 ], [ -1, %90 ]
  %110 = icmp eq i32 %95, 0
  br i1 %110, label %123, label %111
111:
  %112 = add nsw i64 %92, 8
  %113 = inttoptr i64 %112 to ptr
  %114 = load i32, ptr %113, align 4
  %115 = zext i32 %114 to i64
  %116 = and i64 %115, 1
  %117 = icmp eq i64 %116, 0
  %118 = and i64 %115, 2
  %119 = icmp eq i64 %118, 0
  %120 = select i1 %119, i64 4, i64 255
  %121 = and i64 %120, %115
  %122 = select i1 %117, i64 %121, i64 1
  br label %123
123:
  %124 = phi i64 [ %122, %111 ], [ -1, %108 ]
  %125 = icmp eq i64 %109, 6
  %126 = select i1 %125, i64 %96, i64 %124
  %127 = xor i64 %109, -7046029254386353131
  %128 = zext i64 %127 to i128
  %129 = xor i64 %126, -2960836687051489901
  %130 = zext i64 %129 to i128
  %131 = mul nuw i128 %130, %128
  %132 = lshr i128 %131, 64
  %133 = xor i128 %132, %131
  %134 = trunc i128 %133 to i64
  %135 = load i64, ptr %23, align 8
  %136 = load i64, ptr %27, align 8
  %137 = shl i64 %134, 3
  %138 = and i64 %137, 32760
  %139 = add i64 %138, %136
  %140 = inttoptr i64 %139 to ptr
  %141 = load atomic i64, ptr %140 acquire, align 8
  %142 = shl nsw i64 %141, 4
  %143 = icmp slt i64 %142, %135
  br i1 %143, label %144, label %152
144:
  %145 = load atomic i64, ptr %29 acquire, align 8
  %146 = icmp slt i64 %145, %135
  br i1 %146, label %147, label %152
147:
  %148 = load atomic i64, ptr %31 acquire, align 8
  %149 = add nsw i64 %148, %88
  %150 = mul nsw i64 %135, 24
  %151 = icmp sge i64 %149, %150
  br label %152
152:
  %153 = phi i1 [ %151, %147 ], [ true, %144 ], [ true, %123 ]
  %154 = xor i64 %88, -7046029254386353131
  %155 = zext i64 %154 to i128
  %156 = mul nuw i128 %155, 15485907386658061715
  %157 = lshr i128 %156, 64
  %158 = xor i128 %157, %156
  %159 = trunc i128 %158 to i64
  %160 = and i64 %88, -8
  %161 = add nsw i64 %160, %461
  %162 = tail call i64 @llvm.smax.i64(i64 %88, i64 7)
  %163 = lshr i64 %162, 3
  %164 = icmp eq i64 %163, 0
  br i1 %164, label %323, label %362
165:
  %166 = load i64, ptr %25, align 8
  %167 = add i64 %166, 96
  %168 = inttoptr i64 %167 to ptr
  %169 = load i64, ptr %168, align 8
  %170 = add nsw i64 %169, 8
  %171 = add i64 %166, 104
  %172 = inttoptr i64 %171 to ptr
  %173 = load i64, ptr %172, align 8
  %174 = inttoptr i64 %173 to ptr
  %175 = tail call i64 %174(i64 %170)
  br i1 %164, label %176, label %210
176:
  %177 = phi i64 [ %159, %165 ], [ %223, %210 ]
  %178 = load i64, ptr %325, align 1
  %179 = and i64 %178, %330
  %180 = xor i64 %179, %177
  %181 = zext i64 %180 to i128
  %182 = mul nuw i128 %181, 15485907386658061715
  %183 = lshr i128 %182, 64
  %184 = and i128 %182, 18446744073709551615
  %185 = xor i128 %183, %184
  %186 = mul nuw i128 %185, 15485907386658061715
  %187 = lshr i128 %186, 64
  %188 = xor i128 %187, %186
  %189 = trunc i128 %188 to i64
  %190 = lshr i64 %189, 2
  %191 = load i64, ptr %33, align 8
  %192 = load i64, ptr %23, align 8
  %193 = shl nsw i64 %192, 1
  %194 = add i64 %193, 4611686018427387903
  %195 = and i64 %190, %194
  %196 = shl nsw i64 %195, 3
  %197 = add nsw i64 %196, %191
  %198 = inttoptr i64 %197 to ptr
  %199 = load atomic i64, ptr %198 acquire, align 8
  %200 = icmp eq i64 %199, 0
  br i1 %200, label %277, label %201
201:
  %202 = load i64, ptr %34, align 8
  %203 = load i64, ptr %36, align 8
  %204 = shl i64 %199, 2
  %205 = add i64 %203, %204
  %206 = inttoptr i64 %205 to ptr
  %207 = load i32, ptr %206, align 4
  %208 = zext i32 %207 to i64
  %209 = add nsw i64 %202, %208
  br label %225
210:
  %211 = phi i64 [ %223, %210 ], [ %159, %165 ]
  %212 = phi i64 [ %214, %210 ], [ %163, %165 ]
  %213 = phi i64 [ %215, %210 ], [ %461, %165 ]
  %214 = add nsw i64 %212, -1
  %215 = add i64 %213, 8
  %216 = inttoptr i64 %213 to ptr
  %217 = load i64, ptr %216, align 1
  %218 = xor i64 %217, %211
  %219 = zext i64 %218 to i128
  %220 = mul nuw i128 %219, 15485907386658061715
  %221 = lshr i128 %220, 64
  %222 = xor i128 %221, %220
  %223 = trunc i128 %222 to i64
  %224 = icmp sgt i64 %212, 1
  br i1 %224, label %210, label %176
225:
  %226 = phi i64 [ %275, %257 ], [ %209, %201 ]
  %227 = phi i64 [ %267, %257 ], [ %199, %201 ]
  %228 = phi i64 [ %258, %257 ], [ %190, %201 ]
  %229 = inttoptr i64 %226 to ptr
  %230 = load i8, ptr %229, align 1
  %231 = zext i8 %230 to i64
  %232 = icmp eq i64 %88, %231
  br i1 %232, label %233, label %257
233:
  %234 = add nsw i64 %226, 1
  br label %235
235:
  %236 = phi i64 [ 0, %233 ], [ %249, %247 ]
  %237 = phi i64 [ %163, %233 ], [ %248, %247 ]
  %238 = icmp sgt i64 %237, 0
  br i1 %238, label %247, label %239
239:
  %240 = add nsw i64 %234, %160
  %241 = inttoptr i64 %240 to ptr
  %242 = load i64, ptr %241, align 1
  %243 = load i64, ptr %325, align 1
  %244 = xor i64 %243, %242
  %245 = and i64 %244, %330
  %246 = icmp eq i64 %245, 0
  br i1 %246, label %316, label %257
247:
  %248 = add nsw i64 %237, -1
  %249 = add nuw nsw i64 %236, 8
  %250 = add nsw i64 %236, %234
  %251 = inttoptr i64 %250 to ptr
  %252 = load i64, ptr %251, align 1
  %253 = add nsw i64 %236, %461
  %254 = inttoptr i64 %253 to ptr
  %255 = load i64, ptr %254, align 1
  %256 = icmp eq i64 %252, %255
  br i1 %256, label %235, label %257
257:
  %258 = add nuw nsw i64 %228, 1
  %259 = load i64, ptr %33, align 8
  %260 = load i64, ptr %23, align 8
  %261 = shl nsw i64 %260, 1
  %262 = add i64 %261, 9223372036854775807
  %263 = and i64 %262, %258
  %264 = shl nsw i64 %263, 3
  %265 = add nsw i64 %264, %259
  %266 = inttoptr i64 %265 to ptr
  %267 = load atomic i64, ptr %266 acquire, align 8
  %268 = load i64, ptr %34, align 8
  %269 = load i64, ptr %36, align 8
  %270 = shl i64 %267, 2
  %271 = add i64 %269, %270
  %272 = inttoptr i64 %271 to ptr
  %273 = load i32, ptr %272, align 4
  %274 = zext i32 %273 to i64
  %275 = add nsw i64 %268, %274
  %276 = icmp eq i64 %267, 0
  br i1 %276, label %277, label %225
277:
  %278 = phi ptr [ %198, %176 ], [ %266, %257 ]
  %279 = load i64, ptr %23, align 8
  %280 = load i64, ptr %27, align 8
  %281 = add i64 %280, %138
  %282 = inttoptr i64 %281 to ptr
  %283 = load atomic i64, ptr %282 acquire, align 8
  %284 = shl nsw i64 %283, 4
  %285 = icmp slt i64 %284, %279
  br i1 %285, label %286, label %316
286:
  %287 = load atomic i64, ptr %29 acquire, align 8
  %288 = icmp slt i64 %287, %279
  br i1 %288, label %289, label %316
289:
  %290 = load atomic i64, ptr %31 acquire, align 8
  %291 = add nsw i64 %290, %88
  %292 = mul nsw i64 %279, 24
  %293 = icmp slt i64 %291, %292
  br i1 %293, label %294, label %316
294:
  %295 = load i64, ptr %34, align 8
  %296 = add nsw i64 %295, %290
  %297 = trunc i64 %88 to i8
  %298 = inttoptr i64 %296 to ptr
  store i8 %297, ptr %298, align 1
  %299 = add nsw i64 %296, 1
  %300 = add nuw nsw i64 %88, 7
  %301 = lshr i64 %300, 3
  %302 = icmp slt i64 %88, 1
  %303 = icmp eq i64 %301, 0
  %304 = select i1 %302, i1 true, i1 %303
  br i1 %304, label %430, label %305
305:
  %306 = phi i64 [ %308, %305 ], [ %301, %294 ]
  %307 = phi i64 [ %309, %305 ], [ 0, %294 ]
  %308 = add nsw i64 %306, -1
  %309 = add nuw i64 %307, 8
  %310 = add nsw i64 %299, %307
  %311 = add nsw i64 %307, %461
  %312 = inttoptr i64 %311 to ptr
  %313 = load i64, ptr %312, align 1
  %314 = inttoptr i64 %310 to ptr
  store i64 %313, ptr %314, align 1
  %315 = icmp samesign ugt i64 %306, 1
  br i1 %315, label %305, label %430
316:
  %317 = phi i64 [ %431, %430 ], [ 0, %289 ], [ 0, %286 ], [ 0, %277 ], [ %227, %239 ]
  %318 = add i64 %166, 112
  %319 = inttoptr i64 %318 to ptr
  %320 = load i64, ptr %319, align 8
  %321 = inttoptr i64 %320 to ptr
  %322 = tail call i64 %321(i64 %170)
  br label %447
323:
  %324 = phi i64 [ %159, %152 ], [ %375, %362 ]
  %325 = inttoptr i64 %161 to ptr
  %326 = load i64, ptr %325, align 1
  %327 = shl i64 %88, 3
  %328 = and i64 %327, 56
  %329 = shl nsw i64 -1, %328
  %330 = xor i64 %329, -1
  %331 = and i64 %326, %330
  %332 = xor i64 %331, %324
  %333 = zext i64 %332 to i128
  %334 = mul nuw i128 %333, 15485907386658061715
  %335 = lshr i128 %334, 64
  %336 = and i128 %334, 18446744073709551615
  %337 = xor i128 %335, %336
  %338 = mul nuw i128 %337, 15485907386658061715
  %339 = lshr i128 %338, 64
  %340 = xor i128 %339, %338
  %341 = trunc i128 %340 to i64
  %342 = lshr i64 %341, 2
  %343 = load i64, ptr %33, align 8
  %344 = load i64, ptr %23, align 8
  %345 = shl nsw i64 %344, 1
  %346 = add i64 %345, 4611686018427387903
  %347 = and i64 %342, %346
  %348 = shl nsw i64 %347, 3
  %349 = add nsw i64 %348, %343
  %350 = inttoptr i64 %349 to ptr
  %351 = load atomic i64, ptr %350 acquire, align 8
  %352 = icmp eq i64 %351, 0
  br i1 %352, label %429, label %353
353:
  %354 = load i64, ptr %34, align 8
  %355 = load i64, ptr %36, align 8
  %356 = shl i64 %351, 2
  %357 = add i64 %355, %356
  %358 = inttoptr i64 %357 to ptr
  %359 = load i32, ptr %358, align 4
  %360 = zext i32 %359 to i64
  %361 = add nsw i64 %354, %360
  br label %377
362:
  %363 = phi i64 [ %375, %362 ], [ %159, %152 ]
  %364 = phi i64 [ %366, %362 ], [ %163, %152 ]
  %365 = phi i64 [ %367, %362 ], [ %461, %152 ]
  %366 = add nsw i64 %364, -1
  %367 = add i64 %365, 8
  %368 = inttoptr i64 %365 to ptr
  %369 = load i64, ptr %368, align 1
  %370 = xor i64 %369, %363
  %371 = zext i64 %370 to i128
  %372 = mul nuw i128 %371, 15485907386658061715
  %373 = lshr i128 %372, 64
  %374 = xor i128 %373, %372
  %375 = trunc i128 %374 to i64
  %376 = icmp samesign ugt i64 %364, 1
  br i1 %376, label %362, label %323
377:
  %378 = phi i64 [ %427, %409 ], [ %361, %353 ]
  %379 = phi i64 [ %419, %409 ], [ %351, %353 ]
  %380 = phi i64 [ %410, %409 ], [ %342, %353 ]
  %381 = inttoptr i64 %378 to ptr
  %382 = load i8, ptr %381, align 1
  %383 = zext i8 %382 to i64
  %384 = icmp eq i64 %88, %383
  br i1 %384, label %385, label %409
385:
  %386 = add nsw i64 %378, 1
  br label %387
387:
  %388 = phi i64 [ 0, %385 ], [ %401, %399 ]
  %389 = phi i64 [ %163, %385 ], [ %400, %399 ]
  %390 = icmp sgt i64 %389, 0
  br i1 %390, label %399, label %391
391:
  %392 = add nsw i64 %386, %160
  %393 = inttoptr i64 %392 to ptr
  %394 = load i64, ptr %393, align 1
  %395 = load i64, ptr %325, align 1
  %396 = xor i64 %395, %394
  %397 = and i64 %396, %330
  %398 = icmp eq i64 %397, 0
  br i1 %398, label %447, label %409
399:
  %400 = add nsw i64 %389, -1
  %401 = add nuw nsw i64 %388, 8
  %402 = add nsw i64 %388, %386
  %403 = inttoptr i64 %402 to ptr
  %404 = load i64, ptr %403, align 1
  %405 = add nsw i64 %388, %461
  %406 = inttoptr i64 %405 to ptr
  %407 = load i64, ptr %406, align 1
  %408 = icmp eq i64 %404, %407
  br i1 %408, label %387, label %409
409:
  %410 = add nuw nsw i64 %380, 1
  %411 = load i64, ptr %33, align 8
  %412 = load i64, ptr %23, align 8
  %413 = shl nsw i64 %412, 1
  %414 = add i64 %413, 9223372036854775807
  %415 = and i64 %414, %410
  %416 = shl nsw i64 %415, 3
  %417 = add nsw i64 %416, %411
  %418 = inttoptr i64 %417 to ptr
  %419 = load atomic i64, ptr %418 acquire, align 8
  %420 = load i64, ptr %34, align 8
  %421 = load i64, ptr %36, align 8
  %422 = shl i64 %419, 2
  %423 = add i64 %421, %422
  %424 = inttoptr i64 %423 to ptr
  %425 = load i32, ptr %424, align 4
  %426 = zext i32 %425 to i64
  %427 = add nsw i64 %420, %426
  %428 = icmp eq i64 %419, 0
  br i1 %428, label %429, label %377
429:
  br i1 %153, label %457, label %165
430:
  %431 = load i64, ptr %29, align 8
  %432 = load i64, ptr %36, align 8
  %433 = load i64, ptr %31, align 8
  %434 = trunc i64 %433 to i32
  %435 = shl i64 %431, 2
  %436 = add i64 %432, %435
  %437 = inttoptr i64 %436 to ptr
  store i32 %434, ptr %437, align 4
  store atomic i64 %431, ptr %278 release, align 8
  %438 = load i64, ptr %31, align 8
  %439 = add nsw i64 %88, 1
  %440 = add i64 %439, %438
  store atomic i64 %440, ptr %31 release, align 8
  %441 = add nsw i64 %431, 1
  store atomic i64 %441, ptr %29 release, align 8
  %442 = load i64, ptr %27, align 8
  %443 = add i64 %442, %138
  %444 = inttoptr i64 %443 to ptr
  %445 = load i64, ptr %444, align 8
  %446 = add nsw i64 %445, 1
  store atomic i64 %446, ptr %444 release, align 8
  br label %316
447:
  %448 = phi i64 [ %317, %316 ], [ %379, %391 ]
  %449 = shl i64 %448, 3
  %450 = icmp eq i64 %449, 0
  br i1 %450, label %457, label %500
451:
  %452 = phi i64 [ %475, %468 ], [ %56, %49 ], [ %466, %465 ], [ %449, %500 ], [ %42, %47 ], [ %518, %511 ]
  %453 = phi i64 [ %474, %468 ], [ %55, %49 ], [ %461, %465 ], [ %461, %500 ], [ %461, %47 ], [ %517, %511 ]
  %454 = trunc i64 %452 to i8
  %455 = inttoptr i64 %453 to ptr
  store i8 %454, ptr %455, align 1
  %456 = add nsw i64 %453, 1
  br label %457
457:
  %458 = phi i64 [ %498, %87 ], [ %498, %486 ], [ %498, %429 ], [ %498, %447 ], [ %456, %451 ]
  %459 = icmp eq i64 %463, %4
  br i1 %459, label %15, label %460
460:
  %461 = phi i64 [ %5, %19 ], [ %458, %457 ]
  %462 = phi i64 [ 0, %19 ], [ %463, %457 ]
  %463 = add nuw nsw i64 %462, 1
  %464 = icmp slt i64 %461, %6
  br i1 %464, label %37, label %15
465:
  %466 = lshr i64 %67, 32
  %467 = icmp ugt i64 %67, 549755813887
  br i1 %467, label %468, label %451
468:
  %469 = phi i64 [ %475, %468 ], [ %466, %465 ]
  %470 = phi i64 [ %474, %468 ], [ %461, %465 ]
  %471 = trunc i64 %469 to i8
  %472 = or i8 %471, -128
  %473 = inttoptr i64 %470 to ptr
  store i8 %472, ptr %473, align 1
  %474 = add nsw i64 %470, 1
  %475 = lshr i64 %469, 7
  %476 = icmp samesign ugt i64 %469, 16383
  br i1 %476, label %468, label %451
477:
  %478 = phi i64 [ %484, %477 ], [ %85, %70 ]
  %479 = phi i64 [ %483, %477 ], [ %461, %70 ]
  %480 = trunc i64 %478 to i8
  %481 = or i8 %480, -128
  %482 = inttoptr i64 %479 to ptr
  store i8 %481, ptr %482, align 1
  %483 = add nsw i64 %479, 1
  %484 = lshr i64 %478, 7
  %485 = icmp samesign ugt i64 %478, 16383
  br i1 %485, label %477, label %486
486:
  %487 = phi i64 [ %85, %70 ], [ %484, %477 ]
  %488 = phi i64 [ %461, %70 ], [ %483, %477 ]
  %489 = trunc nuw nsw i64 %487 to i8
  %490 = inttoptr i64 %488 to ptr
  store i8 %489, ptr %490, align 1
  %491 = add nsw i64 %488, 1
  %492 = load i64, ptr %25, align 8
  %493 = add nuw nsw i64 %72, 8
  %494 = shl nuw nsw i64 %81, 2
  %495 = sub nuw nsw i64 %493, %494
  %496 = add i64 %495, %492
  %497 = add nuw nsw i64 %77, %81
  store i64 0, ptr %8, align 8
  call fastcc void @0(ptr %8, i64 %1, i64 %2, i64 %496, i64 %497, i64 %491, i64 %6)
  %498 = load i64, ptr %8, align 8
  %499 = icmp slt i64 %498, %6
  br i1 %499, label %87, label %457
500:
  %501 = load i64, ptr %21, align 8
  %502 = load i64, ptr %23, align 8
  %503 = add i64 %502, 536870911
  %504 = and i64 %503, %59
  %505 = shl nuw nsw i64 %504, 3
  %506 = add nsw i64 %505, %501
  %507 = shl i64 %448, 35
  %508 = or disjoint i64 %507, %42
  %509 = inttoptr i64 %506 to ptr
  store atomic i64 %508, ptr %509 release, align 8
  %510 = icmp sgt i64 %449, 127
  br i1 %510, label %511, label %451
511:
  %512 = phi i64 [ %518, %511 ], [ %449, %500 ]
  %513 = phi i64 [ %517, %511 ], [ %461, %500 ]
  %514 = trunc i64 %512 to i8
  %515 = or i8 %514, -128
  %516 = inttoptr i64 %513 to ptr
  store i8 %515, ptr %516, align 1
  %517 = add nsw i64 %513, 1
  %518 = lshr i64 %512, 7
  %519 = icmp samesign ugt i64 %512, 16383
  br i1 %519, label %511, label %451
}
define i64 @write_rows(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6, ptr %7, i64 %8) nounwind {
  %10 = alloca i64, align 8
  %11 = add i64 %0, 40
  %12 = inttoptr i64 %11 to ptr
  store i64 0, ptr %12, align 8
  %13 = add i64 %0, 112
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %0, 48
  %17 = inttoptr i64 %16 to ptr
  store i64 %15, ptr %17, align 8
  %18 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %19 = ptrtoint ptr %18 to i64
  %20 = add i64 %0, 32
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = add i64 %22, 168
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = sub nsw i64 %19, %25
  %27 = add i64 %0, 128
  %28 = inttoptr i64 %27 to ptr
  store i64 %26, ptr %28, align 8
  %29 = add nsw i64 %8, -1
  %30 = icmp slt i64 %8, 2
  %31 = select i1 %30, i64 0, i64 %29
  %32 = icmp sgt i64 %31, 0
  br i1 %32, label %33, label %47
33:
  %34 = add nsw i64 %6, %5
  br label %35
35:
  %36 = phi i64 [ 0, %33 ], [ %37, %35 ]
  %37 = add nuw nsw i64 %36, 1
  %38 = mul nsw i64 %36, %4
  %39 = add nsw i64 %38, %2
  %40 = getelementptr i64, ptr %7, i64 %36
  %41 = load i64, ptr %40, align 8
  %42 = add nsw i64 %41, %5
  store i64 0, ptr %10, align 8
  call fastcc void @0(ptr %10, i64 %0, i64 %1, i64 %39, i64 %3, i64 %42, i64 %34)
  %43 = load i64, ptr %10, align 8
  %44 = sub nsw i64 %43, %5
  %45 = getelementptr i8, ptr %40, i64 8
  store i64 %44, ptr %45, align 8
  %46 = icmp eq i64 %37, %31
  br i1 %46, label %47, label %35
47:
  %48 = tail call i64 @llvm.smin.i64(i64 %8, i64 0)
  %49 = getelementptr i64, ptr %7, i64 %29
  %50 = getelementptr i64, ptr %49, i64 %48
  %51 = load i64, ptr %50, align 8
  %52 = icmp slt i64 %51, %6
  %53 = zext i1 %52 to i64
  ret i64 %53
}
define internal fastcc void @1(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  store i64 0, ptr %8, align 8
  %9 = alloca i64, align 8
  store i64 0, ptr %9, align 8
  %10 = icmp slt i64 %4, 1
  br i1 %10, label %511, label %11
11:
  %12 = add i64 %1, 48
  %13 = inttoptr i64 %12 to ptr
  %14 = add i64 %1, 40
  %15 = inttoptr i64 %14 to ptr
  %16 = add i64 %1, 32
  %17 = inttoptr i64 %16 to ptr
  %18 = add i64 %1, 344
  %19 = inttoptr i64 %18 to ptr
  %20 = add i64 %1, 352
  %21 = inttoptr i64 %20 to ptr
  %22 = add i64 %1, 360
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %2, 24
  %25 = inttoptr i64 %24 to ptr
  %26 = inttoptr i64 %2 to ptr
  %27 = add i64 %2, 8
  %28 = inttoptr i64 %27 to ptr
  br label %516
29:
  %30 = phi i8 [ %41, %29 ], [ %521, %516 ]
  %31 = phi i64 [ %39, %29 ], [ %517, %516 ]
  %32 = phi i64 [ %37, %29 ], [ 0, %516 ]
  %33 = phi i64 [ %38, %29 ], [ 0, %516 ]
  %34 = and i8 %30, 127
  %35 = zext nneg i8 %34 to i64
  %36 = shl i64 %35, %33
  %37 = or i64 %36, %32
  %38 = add nuw nsw i64 %33, 7
  %39 = add nsw i64 %31, 1
  %40 = inttoptr i64 %39 to ptr
  %41 = load i8, ptr %40, align 1
  %42 = icmp slt i8 %41, 0
  br i1 %42, label %29, label %43
43:
  %44 = phi i8 [ %521, %516 ], [ %41, %29 ]
  %45 = phi i64 [ %517, %516 ], [ %39, %29 ]
  %46 = phi i64 [ 0, %516 ], [ %37, %29 ]
  %47 = phi i64 [ 0, %516 ], [ %38, %29 ]
  %48 = zext nneg i8 %44 to i64
  %49 = shl i64 %48, %47
  %50 = or i64 %49, %46
  %51 = add nsw i64 %45, 1
  %52 = load i64, ptr %13, align 8
  %53 = and i64 %50, 3
  %54 = icmp ne i64 %53, 0
  %55 = icmp eq i64 %50, 0
  %56 = or i1 %55, %54
  br i1 %56, label %57, label %61
57:
  %58 = trunc i64 %50 to i32
  %59 = inttoptr i64 %52 to ptr
  store i32 %58, ptr %59, align 4
  %60 = add nsw i64 %52, 4
  store i64 %60, ptr %13, align 8
  br label %513
61:
  %62 = and i64 %50, 4
  %63 = icmp eq i64 %62, 0
  br i1 %63, label %484, label %64
64:
  %65 = lshr i64 %50, 3
  %66 = and i64 %65, 1
  %67 = ashr i64 %50, 4
  %68 = add nsw i64 %66, %67
  store i64 0, ptr %8, align 8
  call fastcc void @1(ptr %8, i64 %1, i64 %2, i64 %51, i64 %68)
  %69 = load i64, ptr %8, align 8
  %70 = load i64, ptr %15, align 8
  %71 = icmp eq i64 %70, 0
  br i1 %71, label %74, label %72
72:
  %73 = inttoptr i64 %52 to ptr
  br label %480
74:
  %75 = shl nuw nsw i64 %66, 2
  %76 = add nsw i64 %75, %52
  %77 = inttoptr i64 %52 to ptr
  %78 = load i32, ptr %77, align 4
  %79 = zext i32 %78 to i64
  %80 = mul nuw nsw i64 %66, %79
  %81 = load i64, ptr %17, align 8
  %82 = load i64, ptr %13, align 8
  %83 = sub nsw i64 %82, %76
  %84 = ashr i64 %83, 2
  store i64 %76, ptr %13, align 8
  %85 = shl i64 %84, 32
  %86 = or disjoint i64 %85, %80
  %87 = xor i64 %86, -7046029254386353131
  %88 = icmp sgt i64 %84, 3
  br i1 %88, label %89, label %112
89:
  %90 = add i64 %76, 8
  %91 = add nsw i64 %84, -8
  br label %92
92:
  %93 = phi i64 [ %109, %92 ], [ %87, %89 ]
  %94 = phi i64 [ %110, %92 ], [ 0, %89 ]
  %95 = shl i64 %94, 2
  %96 = add i64 %95, %76
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 4
  %99 = xor i64 %98, -6884282663029611473
  %100 = add i64 %90, %95
  %101 = inttoptr i64 %100 to ptr
  %102 = load i64, ptr %101, align 4
  %103 = xor i64 %102, %93
  %104 = zext i64 %99 to i128
  %105 = zext i64 %103 to i128
  %106 = mul nuw i128 %105, %104
  %107 = lshr i128 %106, 64
  %108 = xor i128 %107, %106
  %109 = trunc i128 %108 to i64
  %110 = add nuw nsw i64 %94, 4
  %111 = icmp sgt i64 %94, %91
  br i1 %111, label %112, label %92
112:
  %113 = phi i64 [ %87, %74 ], [ %109, %92 ]
  %114 = phi i64 [ 0, %74 ], [ %110, %92 ]
  %115 = icmp slt i64 %114, %84
  br i1 %115, label %116, label %133
116:
  %117 = phi i64 [ %130, %116 ], [ %113, %112 ]
  %118 = phi i64 [ %131, %116 ], [ %114, %112 ]
  %119 = add i64 %118, %66
  %120 = shl i64 %119, 2
  %121 = add i64 %120, %52
  %122 = inttoptr i64 %121 to ptr
  %123 = load i32, ptr %122, align 4
  %124 = zext i32 %123 to i64
  %125 = xor i64 %117, %124
  %126 = zext i64 %125 to i128
  %127 = mul nuw i128 %126, 15485907386658061715
  %128 = lshr i128 %127, 64
  %129 = xor i128 %128, %127
  %130 = trunc i128 %129 to i64
  %131 = add nuw nsw i64 %118, 1
  %132 = icmp eq i64 %131, %84
  br i1 %132, label %133, label %116
133:
  %134 = phi i64 [ %113, %112 ], [ %130, %116 ]
  %135 = zext i64 %134 to i128
  %136 = mul nuw i128 %135, 15485907386658061715
  %137 = lshr i128 %136, 64
  %138 = xor i128 %137, %136
  %139 = trunc i128 %138 to i64
  %140 = and i64 %139, 4294967295
  %141 = add i64 %81, 120
  %142 = inttoptr i64 %141 to ptr
  %143 = load i64, ptr %142, align 8
  %144 = lshr i64 %140, 24
  %145 = shl nuw nsw i64 %144, 3
  %146 = add i64 %145, %143
  %147 = inttoptr i64 %146 to ptr
  %148 = load atomic i64, ptr %147 acquire, align 8
  %149 = add i64 %81, 80
  %150 = inttoptr i64 %149 to ptr
  %151 = load i64, ptr %150, align 8
  %152 = or disjoint i64 %145, 2048
  %153 = add nsw i64 %148, -8
  %154 = shl i64 %152, %153
  %155 = add nsw i64 %154, %151
  %156 = shl nsw i64 -1, %153
  %157 = xor i64 %156, -1
  %158 = and i64 %140, %157
  %159 = shl nuw nsw i64 %158, 3
  %160 = add i64 %155, %159
  %161 = inttoptr i64 %160 to ptr
  %162 = load atomic i64, ptr %161 acquire, align 8
  %163 = icmp eq i64 %162, 0
  br i1 %163, label %164, label %420
164:
  store i64 0, ptr %6, align 8
  store i64 0, ptr %7, align 8
  %165 = load i64, ptr %15, align 8
  %166 = icmp eq i64 %165, 0
  br i1 %166, label %167, label %418
167:
  %168 = load i64, ptr %17, align 8
  %169 = and i64 %83, -4
  %170 = add nsw i64 %169, 7
  %171 = and i64 %170, -8
  %172 = add nsw i64 %171, 8
  %173 = add i64 %168, 392
  %174 = inttoptr i64 %173 to ptr
  %175 = load i64, ptr %174, align 8
  %176 = icmp eq i64 %175, 0
  br i1 %176, label %328, label %177
177:
  %178 = add i64 %168, 96
  %179 = inttoptr i64 %178 to ptr
  %180 = load i64, ptr %179, align 8
  %181 = shl nuw nsw i64 %144, 7
  %182 = or disjoint i64 %181, 8
  %183 = add i64 %182, %180
  %184 = add i64 %168, 104
  %185 = inttoptr i64 %184 to ptr
  %186 = load i64, ptr %185, align 8
  %187 = inttoptr i64 %186 to ptr
  %188 = tail call i64 %187(i64 %183)
  %189 = add i64 %168, 120
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = add i64 %191, %145
  %193 = inttoptr i64 %192 to ptr
  %194 = load atomic i64, ptr %193 acquire, align 8
  %195 = add i64 %168, 80
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = add nsw i64 %194, -8
  %199 = shl i64 %152, %198
  %200 = add nsw i64 %199, %197
  %201 = shl nsw i64 -1, %198
  %202 = xor i64 %201, -1
  %203 = and i64 %140, %202
  %204 = shl nuw nsw i64 %203, 3
  %205 = add i64 %204, %200
  %206 = inttoptr i64 %205 to ptr
  %207 = load atomic i64, ptr %206 acquire, align 8
  %208 = icmp eq i64 %207, 0
  br i1 %208, label %209, label %361
209:
  %210 = load i64, ptr %17, align 8
  %211 = icmp slt i64 %84, 1
  br i1 %211, label %212, label %301
212:
  %213 = phi i64 [ %80, %209 ], [ %314, %301 ]
  %214 = load i64, ptr %19, align 8
  %215 = icmp eq i64 %80, 0
  %216 = select i1 %215, i64 0, i64 8
  %217 = and i64 %214, 8
  %218 = xor i64 %217, %216
  %219 = add nsw i64 %218, %214
  %220 = add nsw i64 %219, %172
  %221 = load i64, ptr %21, align 8
  %222 = icmp sgt i64 %220, %221
  br i1 %222, label %229, label %223
223:
  %224 = load i64, ptr %23, align 8
  %225 = add i64 %210, 128
  %226 = inttoptr i64 %225 to ptr
  %227 = load i64, ptr %226, align 8
  %228 = icmp eq i64 %224, %227
  br label %229
229:
  %230 = phi i1 [ %228, %223 ], [ false, %212 ]
  %231 = icmp sgt i64 %171, 1023
  br i1 %231, label %236, label %232
232:
  %233 = shl nuw nsw i64 %213, 1
  %234 = icmp sgt i64 %233, %219
  %235 = select i1 %230, i1 %234, i1 false
  br i1 %235, label %236, label %265
236:
  %237 = add nsw i64 %171, 16
  %238 = add i64 %210, 512
  %239 = inttoptr i64 %238 to ptr
  %240 = load atomic i64, ptr %239 acquire, align 8
  %241 = add nsw i64 %240, %237
  %242 = add i64 %210, 88
  %243 = inttoptr i64 %242 to ptr
  %244 = load atomic i64, ptr %243 acquire, align 8
  %245 = shl i64 8, %244
  %246 = add nsw i64 %241, %245
  %247 = add i64 %210, 136
  %248 = inttoptr i64 %247 to ptr
  %249 = load i64, ptr %248, align 8
  %250 = icmp sgt i64 %246, %249
  br i1 %250, label %321, label %251
251:
  %252 = atomicrmw add ptr %239, i64 %237 acq_rel, align 8
  %253 = freeze i64 %252
  %254 = add nsw i64 %253, %237
  %255 = load atomic i64, ptr %243 acquire, align 8
  %256 = shl i64 8, %255
  %257 = add nsw i64 %254, %256
  %258 = load i64, ptr %248, align 8
  %259 = icmp sgt i64 %257, %258
  br i1 %259, label %321, label %260
260:
  %261 = icmp eq i64 %253, 0
  %262 = and i64 %253, 8
  %263 = xor i64 %262, %216
  %264 = add nsw i64 %263, %253
  br i1 %261, label %321, label %316
265:
  br i1 %230, label %298, label %266
266:
  %267 = add i64 %210, 512
  %268 = inttoptr i64 %267 to ptr
  %269 = load atomic i64, ptr %268 acquire, align 8
  %270 = add nsw i64 %269, 4096
  %271 = add i64 %210, 88
  %272 = inttoptr i64 %271 to ptr
  %273 = load atomic i64, ptr %272 acquire, align 8
  %274 = shl i64 8, %273
  %275 = add nsw i64 %270, %274
  %276 = add i64 %210, 136
  %277 = inttoptr i64 %276 to ptr
  %278 = load i64, ptr %277, align 8
  %279 = icmp sgt i64 %275, %278
  br i1 %279, label %321, label %280
280:
  %281 = atomicrmw add ptr %268, i64 4096 acq_rel, align 8
  %282 = add nsw i64 %281, 4096
  %283 = load atomic i64, ptr %272 acquire, align 8
  %284 = shl i64 8, %283
  %285 = add nsw i64 %284, %282
  %286 = load i64, ptr %277, align 8
  %287 = icmp sgt i64 %285, %286
  %288 = icmp eq i64 %281, 0
  %289 = or i1 %288, %287
  br i1 %289, label %321, label %290
290:
  %291 = and i64 %281, 8
  %292 = xor i64 %291, %216
  %293 = add nsw i64 %292, %281
  store i64 %282, ptr %21, align 8
  %294 = add i64 %210, 128
  %295 = inttoptr i64 %294 to ptr
  %296 = load i64, ptr %295, align 8
  store i64 %296, ptr %23, align 8
  %297 = add nsw i64 %293, %172
  br label %298
298:
  %299 = phi i64 [ %297, %290 ], [ %220, %265 ]
  %300 = phi i64 [ %293, %290 ], [ %219, %265 ]
  store i64 %299, ptr %19, align 8
  br label %316
301:
  %302 = phi i64 [ %314, %301 ], [ %80, %209 ]
  %303 = phi i64 [ %304, %301 ], [ 0, %209 ]
  %304 = add nuw nsw i64 %303, 1
  %305 = add nuw nsw i64 %303, %66
  %306 = shl i64 %305, 2
  %307 = add i64 %306, %52
  %308 = inttoptr i64 %307 to ptr
  %309 = load i32, ptr %308, align 4
  %310 = zext i32 %309 to i64
  %311 = and i64 %310, 3
  %312 = icmp eq i64 %311, 0
  %313 = tail call i64 @llvm.smax.i64(i64 %310, i64 %302)
  %314 = select i1 %312, i64 %313, i64 %302
  %315 = icmp eq i64 %84, %304
  br i1 %315, label %212, label %301
316:
  %317 = phi i64 [ %264, %260 ], [ %300, %298 ]
  %318 = icmp eq i64 %317, 0
  br i1 %318, label %321, label %319
319:
  store i64 0, ptr %6, align 8
  call fastcc void @2(ptr %6, i64 %168, i64 %317, i64 %76, i64 %84, i64 %80, i64 %140)
  %320 = load i64, ptr %6, align 8
  br label %321
321:
  %322 = phi i64 [ %320, %319 ], [ 0, %316 ], [ 0, %251 ], [ %367, %416 ], [ 0, %280 ], [ 0, %260 ], [ 0, %236 ], [ 0, %266 ]
  %323 = add i64 %168, 112
  %324 = inttoptr i64 %323 to ptr
  %325 = load i64, ptr %324, align 8
  %326 = inttoptr i64 %325 to ptr
  %327 = tail call i64 %326(i64 %183)
  br label %349
328:
  %329 = add i64 %168, 512
  %330 = inttoptr i64 %329 to ptr
  %331 = load i64, ptr %330, align 8
  %332 = icmp eq i64 %80, 0
  %333 = select i1 %332, i64 0, i64 8
  %334 = and i64 %331, 8
  %335 = xor i64 %334, %333
  %336 = add nsw i64 %335, %331
  %337 = add nsw i64 %336, %172
  %338 = add i64 %168, 88
  %339 = inttoptr i64 %338 to ptr
  %340 = load atomic i64, ptr %339 acquire, align 8
  %341 = shl i64 8, %340
  %342 = add nsw i64 %337, %341
  %343 = add i64 %168, 136
  %344 = inttoptr i64 %343 to ptr
  %345 = load i64, ptr %344, align 8
  %346 = icmp sgt i64 %342, %345
  br i1 %346, label %352, label %347
347:
  store i64 0, ptr %7, align 8
  call fastcc void @2(ptr %7, i64 %168, i64 %336, i64 %76, i64 %84, i64 %80, i64 %140)
  %348 = load i64, ptr %7, align 8
  store atomic i64 %337, ptr %330 release, align 8
  br label %349
349:
  %350 = phi i64 [ %322, %321 ], [ %348, %347 ]
  %351 = icmp eq i64 %350, 0
  br i1 %351, label %352, label %418
352:
  %353 = add i64 %168, 144
  %354 = inttoptr i64 %353 to ptr
  store i64 1, ptr %354, align 8
  %355 = add i64 %168, 64
  %356 = inttoptr i64 %355 to ptr
  store i64 1, ptr %356, align 8
  %357 = add i64 %168, 72
  %358 = inttoptr i64 %357 to ptr
  %359 = load i64, ptr %358, align 8
  %360 = inttoptr i64 %359 to ptr
  store i64 1, ptr %360, align 8
  store i64 2, ptr %15, align 8
  br label %418
361:
  %362 = phi i64 [ %414, %408 ], [ %207, %177 ]
  %363 = phi i64 [ %410, %408 ], [ %203, %177 ]
  %364 = lshr i64 %362, 32
  %365 = icmp eq i64 %364, %140
  br i1 %365, label %366, label %408
366:
  %367 = and i64 %362, 4294967295
  %368 = shl nuw nsw i64 %367, 1
  %369 = add nsw i64 %368, %168
  %370 = inttoptr i64 %369 to ptr
  %371 = load i32, ptr %370, align 4
  %372 = lshr i32 %371, 1
  %373 = zext nneg i32 %372 to i64
  %374 = icmp eq i64 %84, %373
  br i1 %374, label %375, label %408
375:
  %376 = and i64 %362, 7
  %377 = icmp eq i64 %376, 4
  br i1 %377, label %378, label %383
378:
  %379 = add i64 %369, 4
  %380 = inttoptr i64 %379 to ptr
  %381 = load i32, ptr %380, align 4
  %382 = zext i32 %381 to i64
  br label %383
383:
  %384 = phi i64 [ %382, %378 ], [ 0, %375 ]
  %385 = icmp eq i64 %384, %80
  br i1 %385, label %386, label %408
386:
  %387 = add nsw i64 %369, 8
  br label %388
388:
  %389 = phi i64 [ 0, %386 ], [ %406, %405 ]
  %390 = shl nsw i64 %389, 2
  %391 = add nsw i64 %387, %390
  %392 = add nsw i64 %390, %76
  %393 = inttoptr i64 %391 to ptr
  %394 = load <8 x i32>, ptr %393, align 4
  %395 = inttoptr i64 %392 to ptr
  %396 = load <8 x i32>, ptr %395, align 4
  %397 = icmp ne <8 x i32> %394, %396
  %398 = bitcast <8 x i1> %397 to i8
  %399 = icmp eq i8 %398, 0
  br i1 %399, label %405, label %400
400:
  %401 = tail call i8 @llvm.cttz.i8(i8 %398, i1 true)
  %402 = zext nneg i8 %401 to i64
  %403 = or disjoint i64 %389, %402
  %404 = icmp slt i64 %403, %84
  br i1 %404, label %408, label %416
405:
  %406 = add nuw nsw i64 %389, 8
  %407 = icmp slt i64 %406, %84
  br i1 %407, label %388, label %416
408:
  %409 = add nuw nsw i64 %363, 1
  %410 = and i64 %409, %202
  %411 = shl i64 %410, 3
  %412 = add i64 %411, %200
  %413 = inttoptr i64 %412 to ptr
  %414 = load atomic i64, ptr %413 acquire, align 8
  %415 = icmp eq i64 %414, 0
  br i1 %415, label %209, label %361
416:
  %417 = icmp eq i64 %367, 0
  br i1 %417, label %209, label %321
418:
  %419 = phi i64 [ 0, %164 ], [ 0, %352 ], [ %350, %349 ]
  br label %477
420:
  %421 = phi i64 [ %473, %467 ], [ %162, %133 ]
  %422 = phi i64 [ %469, %467 ], [ %158, %133 ]
  %423 = lshr i64 %421, 32
  %424 = icmp eq i64 %423, %140
  br i1 %424, label %425, label %467
425:
  %426 = and i64 %421, 4294967295
  %427 = shl nuw nsw i64 %426, 1
  %428 = add nsw i64 %427, %81
  %429 = inttoptr i64 %428 to ptr
  %430 = load i32, ptr %429, align 4
  %431 = lshr i32 %430, 1
  %432 = zext nneg i32 %431 to i64
  %433 = icmp eq i64 %84, %432
  br i1 %433, label %434, label %467
434:
  %435 = and i64 %421, 7
  %436 = icmp eq i64 %435, 4
  br i1 %436, label %437, label %442
437:
  %438 = add i64 %428, 4
  %439 = inttoptr i64 %438 to ptr
  %440 = load i32, ptr %439, align 4
  %441 = zext i32 %440 to i64
  br label %442
442:
  %443 = phi i64 [ %441, %437 ], [ 0, %434 ]
  %444 = icmp eq i64 %443, %80
  br i1 %444, label %445, label %467
445:
  %446 = add nsw i64 %428, 8
  br label %447
447:
  %448 = phi i64 [ 0, %445 ], [ %465, %464 ]
  %449 = shl nsw i64 %448, 2
  %450 = add nsw i64 %446, %449
  %451 = add nsw i64 %449, %76
  %452 = inttoptr i64 %450 to ptr
  %453 = load <8 x i32>, ptr %452, align 4
  %454 = inttoptr i64 %451 to ptr
  %455 = load <8 x i32>, ptr %454, align 4
  %456 = icmp ne <8 x i32> %453, %455
  %457 = bitcast <8 x i1> %456 to i8
  %458 = icmp eq i8 %457, 0
  br i1 %458, label %464, label %459
459:
  %460 = tail call i8 @llvm.cttz.i8(i8 %457, i1 true)
  %461 = zext nneg i8 %460 to i64
  %462 = or disjoint i64 %448, %461
  %463 = icmp slt i64 %462, %84
  br i1 %463, label %467, label %475
464:
  %465 = add nuw nsw i64 %448, 8
  %466 = icmp slt i64 %465, %84
  br i1 %466, label %447, label %475
467:
  %468 = add nuw nsw i64 %422, 1
  %469 = and i64 %468, %157
  %470 = shl i64 %469, 3
  %471 = add i64 %470, %155
  %472 = inttoptr i64 %471 to ptr
  %473 = load atomic i64, ptr %472 acquire, align 8
  %474 = icmp eq i64 %473, 0
  br i1 %474, label %164, label %420
475:
  %476 = icmp eq i64 %426, 0
  br i1 %476, label %164, label %477
477:
  %478 = phi i64 [ %426, %475 ], [ %419, %418 ]
  %479 = trunc i64 %478 to i32
  br label %480
480:
  %481 = phi ptr [ %73, %72 ], [ %77, %477 ]
  %482 = phi i32 [ 0, %72 ], [ %479, %477 ]
  store i32 %482, ptr %481, align 4
  %483 = add nsw i64 %52, 4
  store i64 %483, ptr %13, align 8
  br label %513
484:
  %485 = load i64, ptr %25, align 8
  %486 = add i64 %485, %50
  %487 = inttoptr i64 %486 to ptr
  %488 = load atomic i64, ptr %487 acquire, align 8
  %489 = icmp eq i64 %488, 0
  br i1 %489, label %495, label %490
490:
  %491 = load i64, ptr %13, align 8
  %492 = trunc i64 %488 to i32
  %493 = inttoptr i64 %491 to ptr
  store i32 %492, ptr %493, align 4
  %494 = add nsw i64 %491, 4
  store i64 %494, ptr %13, align 8
  br label %513
495:
  %496 = load i64, ptr %26, align 8
  %497 = load i64, ptr %28, align 8
  %498 = ashr exact i64 %50, 1
  %499 = add i64 %497, %498
  %500 = inttoptr i64 %499 to ptr
  %501 = load i32, ptr %500, align 4
  %502 = zext i32 %501 to i64
  %503 = add i64 %496, 1
  %504 = add i64 %503, %502
  store i64 0, ptr %9, align 8
  call fastcc void @1(ptr %9, i64 %1, i64 %2, i64 %504, i64 1)
  %505 = load i64, ptr %25, align 8
  %506 = inttoptr i64 %52 to ptr
  %507 = load i32, ptr %506, align 4
  %508 = zext i32 %507 to i64
  %509 = add i64 %505, %50
  %510 = inttoptr i64 %509 to ptr
  store atomic i64 %508, ptr %510 release, align 8
  br label %513
511:
  %512 = phi i64 [ %3, %5 ], [ %514, %513 ]
  store i64 %512, ptr %0, align 8
  ret void
513:
  %514 = phi i64 [ %51, %57 ], [ %69, %480 ], [ %51, %490 ], [ %51, %495 ]
  %515 = icmp sgt i64 %518, 1
  br i1 %515, label %516, label %511
516:
  %517 = phi i64 [ %3, %11 ], [ %514, %513 ]
  %518 = phi i64 [ %4, %11 ], [ %519, %513 ]
  %519 = add nsw i64 %518, -1
  %520 = inttoptr i64 %517 to ptr
  %521 = load i8, ptr %520, align 1
  %522 = icmp slt i8 %521, 0
  br i1 %522, label %29, label %43
}
define internal fastcc void @2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = add nsw i64 %2, %1
  %9 = icmp eq i64 %5, 0
  br i1 %9, label %17, label %10
10:
  %11 = shl nuw nsw i64 %5, 1
  %12 = add nsw i64 %11, %1
  %13 = inttoptr i64 %12 to ptr
  %14 = load i32, ptr %13, align 4
  %15 = and i32 %14, 1
  %16 = zext nneg i32 %15 to i64
  br label %69
17:
  %18 = icmp slt i64 %4, 1
  br i1 %18, label %19, label %46
19:
  %20 = icmp eq i64 %4, 0
  br i1 %20, label %21, label %25
21:
  %22 = inttoptr i64 %8 to ptr
  store i32 1, ptr %22, align 4
  %23 = add i64 %8, 4
  %24 = inttoptr i64 %23 to ptr
  store i32 14, ptr %24, align 4
  br label %82
25:
  %26 = phi i64 [ 14, %19 ], [ %67, %46 ]
  %27 = inttoptr i64 %3 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = icmp eq i32 %28, 3
  br i1 %29, label %30, label %41
30:
  %31 = shl nsw i64 %4, 2
  %32 = add i64 %3, -4
  %33 = add i64 %32, %31
  %34 = inttoptr i64 %33 to ptr
  %35 = load i32, ptr %34, align 4
  %36 = zext i32 %35 to i64
  %37 = shl nsw i64 %4, 1
  %38 = and i64 %37, 4294967294
  %39 = or disjoint i64 %38, 1
  %40 = icmp eq i64 %39, %36
  br label %41
41:
  %42 = phi i1 [ %40, %30 ], [ false, %25 ]
  %43 = icmp eq i64 %26, 1
  %44 = select i1 %42, i1 %43, i1 false
  %45 = zext i1 %44 to i64
  br label %69
46:
  %47 = phi i64 [ %67, %46 ], [ 14, %17 ]
  %48 = phi i64 [ %49, %46 ], [ 0, %17 ]
  %49 = add nuw nsw i64 %48, 1
  %50 = shl i64 %48, 2
  %51 = add i64 %50, %3
  %52 = inttoptr i64 %51 to ptr
  %53 = load i32, ptr %52, align 4
  %54 = zext i32 %53 to i64
  %55 = and i64 %54, 1
  %56 = icmp eq i64 %55, 0
  %57 = and i64 %54, 2
  %58 = icmp eq i64 %57, 0
  %59 = select i1 %58, i64 4, i64 255
  %60 = and i64 %59, %54
  %61 = select i1 %56, i64 %60, i64 1
  %62 = icmp eq i64 %61, %47
  %63 = icmp eq i64 %61, 14
  %64 = or i1 %62, %63
  %65 = icmp eq i64 %47, 14
  %66 = select i1 %65, i64 %61, i64 255
  %67 = select i1 %64, i64 %47, i64 %66
  %68 = icmp eq i64 %4, %49
  br i1 %68, label %25, label %46
69:
  %70 = phi i64 [ %16, %10 ], [ %45, %41 ]
  %71 = phi i64 [ %5, %10 ], [ %26, %41 ]
  %72 = shl nsw i64 %4, 1
  %73 = or i64 %70, %72
  %74 = trunc i64 %73 to i32
  %75 = inttoptr i64 %8 to ptr
  store i32 %74, ptr %75, align 4
  %76 = trunc nuw i64 %71 to i32
  %77 = add i64 %8, 4
  %78 = inttoptr i64 %77 to ptr
  store i32 %76, ptr %78, align 4
  %79 = icmp slt i64 %4, 1
  br i1 %79, label %82, label %80
80:
  %81 = add nsw i64 %8, 8
  br label %241
82:
  %83 = add nsw i64 %8, 256
  %84 = inttoptr i64 %83 to ptr
  tail call void @llvm.prefetch.p0(ptr %84, i32 0, i32 3, i32 1)
  %85 = ashr i64 %2, 1
  %86 = lshr i64 %6, 24
  %87 = add i64 %1, 120
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = shl nuw nsw i64 %86, 3
  %91 = add i64 %89, %90
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = add i64 %1, 96
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = shl nuw nsw i64 %86, 7
  %98 = add nsw i64 %96, %97
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = add nsw i64 %100, 1
  %102 = shl nsw i64 %101, 1
  %103 = add nsw i64 %93, -8
  %104 = shl nuw i64 1, %103
  %105 = icmp sgt i64 %102, %104
  br i1 %105, label %110, label %106
106:
  %107 = add i64 %1, 80
  %108 = inttoptr i64 %107 to ptr
  %109 = or disjoint i64 %90, 2048
  br label %206
110:
  %111 = shl i64 16, %93
  %112 = add i64 %1, 136
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = icmp sgt i64 %111, %114
  br i1 %115, label %251, label %116
116:
  %117 = add i64 %1, 80
  %118 = inttoptr i64 %117 to ptr
  %119 = load i64, ptr %118, align 8
  %120 = or disjoint i64 %90, 2048
  %121 = shl i64 %120, %103
  %122 = add nsw i64 %119, %121
  %123 = icmp eq i64 %103, 63
  %124 = select i1 %123, i64 0, i64 %104
  %125 = icmp sgt i64 %124, 0
  br i1 %125, label %126, label %147
126:
  %127 = add nsw i64 %93, -7
  %128 = shl i64 %120, %127
  %129 = shl nsw i64 -1, %127
  %130 = xor i64 %129, -1
  br label %170
131:
  %132 = load i64, ptr %118, align 8
  %133 = add nsw i64 %132, %128
  %134 = lshr i64 %176, 32
  %135 = and i64 %134, %130
  %136 = shl nuw nsw i64 %135, 3
  %137 = add i64 %133, %136
  %138 = inttoptr i64 %137 to ptr
  %139 = load i64, ptr %138, align 8
  %140 = icmp eq i64 %139, 0
  br i1 %140, label %187, label %178
141:
  %142 = icmp eq i64 %172, %124
  br i1 %142, label %143, label %170
143:
  %144 = load i64, ptr %88, align 8
  %145 = add i64 %144, %90
  %146 = inttoptr i64 %145 to ptr
  br label %147
147:
  %148 = phi ptr [ %146, %143 ], [ %92, %116 ]
  %149 = atomicrmw add ptr %148, i64 1 acq_rel, align 8
  %150 = add nsw i64 %93, 1
  br label %189
151:
  %152 = add i64 %1, 88
  %153 = inttoptr i64 %152 to ptr
  store atomic i64 %204, ptr %153 release, align 8
  %154 = icmp sgt i64 %199, %93
  %155 = icmp sgt i64 %93, 12
  %156 = and i1 %155, %154
  br i1 %156, label %157, label %206
157:
  %158 = load i64, ptr %118, align 8
  %159 = shl i64 2048, %103
  %160 = add nsw i64 %158, %159
  %161 = add i64 %1, 152
  %162 = inttoptr i64 %161 to ptr
  %163 = load i64, ptr %162, align 8
  %164 = shl i64 8, %93
  %165 = add i64 %1, 160
  %166 = inttoptr i64 %165 to ptr
  %167 = load i64, ptr %166, align 8
  %168 = inttoptr i64 %163 to ptr
  %169 = tail call i64 %168(i64 %160, i64 %164, i64 %167)
  br label %206
170:
  %171 = phi i64 [ 0, %126 ], [ %172, %141 ]
  %172 = add nuw nsw i64 %171, 1
  %173 = shl i64 %171, 3
  %174 = add i64 %122, %173
  %175 = inttoptr i64 %174 to ptr
  %176 = load i64, ptr %175, align 8
  %177 = icmp eq i64 %176, 0
  br i1 %177, label %141, label %131
178:
  %179 = phi i64 [ %181, %178 ], [ %135, %131 ]
  %180 = add nuw nsw i64 %179, 1
  %181 = and i64 %180, %130
  %182 = shl i64 %181, 3
  %183 = add i64 %182, %133
  %184 = inttoptr i64 %183 to ptr
  %185 = load i64, ptr %184, align 8
  %186 = icmp eq i64 %185, 0
  br i1 %186, label %187, label %178
187:
  %188 = phi ptr [ %138, %131 ], [ %184, %178 ]
  store atomic i64 %176, ptr %188 release, align 8
  br label %141
189:
  %190 = phi i64 [ %150, %147 ], [ %204, %189 ]
  %191 = phi i64 [ %150, %147 ], [ %199, %189 ]
  %192 = phi i64 [ 0, %147 ], [ %193, %189 ]
  %193 = add nuw nsw i64 %192, 1
  %194 = shl i64 %192, 3
  %195 = load i64, ptr %88, align 8
  %196 = add i64 %195, %194
  %197 = inttoptr i64 %196 to ptr
  %198 = load atomic i64, ptr %197 acquire, align 8
  %199 = tail call i64 @llvm.smin.i64(i64 %198, i64 %191)
  %200 = load i64, ptr %88, align 8
  %201 = add i64 %200, %194
  %202 = inttoptr i64 %201 to ptr
  %203 = load atomic i64, ptr %202 acquire, align 8
  %204 = tail call i64 @llvm.smax.i64(i64 %203, i64 %190)
  %205 = icmp eq i64 %193, 256
  br i1 %205, label %151, label %189
206:
  %207 = phi i64 [ %109, %106 ], [ %120, %151 ], [ %120, %157 ]
  %208 = phi ptr [ %108, %106 ], [ %118, %151 ], [ %118, %157 ]
  %209 = phi i64 [ %93, %106 ], [ %150, %151 ], [ %150, %157 ]
  %210 = load i64, ptr %95, align 8
  %211 = add nsw i64 %210, %97
  %212 = inttoptr i64 %211 to ptr
  store i64 %101, ptr %212, align 8
  %213 = load i64, ptr %208, align 8
  %214 = add nsw i64 %209, -8
  %215 = shl i64 %207, %214
  %216 = add nsw i64 %213, %215
  %217 = shl nuw i64 %6, 32
  %218 = or i64 %217, %85
  %219 = shl nsw i64 -1, %214
  %220 = xor i64 %219, -1
  %221 = lshr i64 %218, 32
  %222 = and i64 %221, %220
  %223 = shl nuw nsw i64 %222, 3
  %224 = add i64 %216, %223
  %225 = inttoptr i64 %224 to ptr
  %226 = load i64, ptr %225, align 8
  %227 = icmp eq i64 %226, 0
  br i1 %227, label %237, label %228
228:
  %229 = phi i64 [ %231, %228 ], [ %222, %206 ]
  %230 = add nuw nsw i64 %229, 1
  %231 = and i64 %230, %220
  %232 = shl i64 %231, 3
  %233 = add i64 %232, %216
  %234 = inttoptr i64 %233 to ptr
  %235 = load i64, ptr %234, align 8
  %236 = icmp eq i64 %235, 0
  br i1 %236, label %237, label %228
237:
  %238 = phi ptr [ %225, %206 ], [ %234, %228 ]
  store atomic i64 %218, ptr %238 release, align 8
  br label %239
239:
  %240 = phi i64 [ %85, %237 ], [ 0, %251 ], [ 0, %255 ]
  store i64 %240, ptr %0, align 8
  ret void
241:
  %242 = phi i64 [ 0, %80 ], [ %243, %241 ]
  %243 = add nuw nsw i64 %242, 1
  %244 = shl i64 %242, 2
  %245 = add i64 %244, %3
  %246 = inttoptr i64 %245 to ptr
  %247 = load i32, ptr %246, align 4
  %248 = add i64 %81, %244
  %249 = inttoptr i64 %248 to ptr
  store i32 %247, ptr %249, align 4
  %250 = icmp eq i64 %243, %4
  br i1 %250, label %82, label %241
251:
  %252 = icmp sgt i64 %4, -2
  br i1 %252, label %253, label %239
253:
  %254 = add nsw i64 %4, 2
  br label %255
255:
  %256 = phi i64 [ %258, %255 ], [ %254, %253 ]
  %257 = phi i64 [ %259, %255 ], [ 0, %253 ]
  %258 = add nsw i64 %256, -1
  %259 = add nuw nsw i64 %257, 1
  %260 = shl i64 %257, 2
  %261 = add i64 %260, %8
  %262 = inttoptr i64 %261 to ptr
  store i32 0, ptr %262, align 4
  %263 = icmp samesign ugt i64 %256, 1
  br i1 %263, label %255, label %239
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define i64 @read_rows(i64 %0, i64 %1, i64 %2, ptr %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = alloca i64, align 8
  %9 = add i64 %0, 40
  %10 = inttoptr i64 %9 to ptr
  store i64 0, ptr %10, align 8
  %11 = add i64 %0, 112
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = add i64 %0, 48
  %15 = inttoptr i64 %14 to ptr
  store i64 %13, ptr %15, align 8
  %16 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %17 = ptrtoint ptr %16 to i64
  %18 = add i64 %0, 32
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add i64 %20, 168
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = sub nsw i64 %17, %23
  %25 = add i64 %0, 128
  %26 = inttoptr i64 %25 to ptr
  store i64 %24, ptr %26, align 8
  %27 = load i64, ptr %19, align 8
  %28 = add i64 %27, 312
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = sub nsw i64 %5, %30
  %32 = shl nsw i64 %31, 1
  %33 = load i64, ptr %15, align 8
  %34 = icmp slt i64 %4, 1
  br i1 %34, label %145, label %35
35:
  %36 = ptrtoint ptr %3 to i64
  %37 = shl nsw i64 %5, 3
  %38 = shl nsw i64 %30, 3
  %39 = icmp slt i64 %31, 1
  %40 = icmp ne i64 %6, 0
  %41 = icmp ne i64 %30, 0
  %42 = select i1 %40, i1 %41, i1 false
  %43 = add i64 %0, 192
  %44 = inttoptr i64 %43 to ptr
  %45 = add i64 %0, 184
  %46 = inttoptr i64 %45 to ptr
  %47 = add i64 %0, 56
  %48 = inttoptr i64 %47 to ptr
  %49 = add i64 %0, 64
  %50 = inttoptr i64 %49 to ptr
  %51 = add i64 %0, 88
  %52 = inttoptr i64 %51 to ptr
  br label %135
53:
  %54 = add nsw i64 %140, %38
  br i1 %39, label %144, label %55
55:
  %56 = phi i64 [ %59, %55 ], [ 0, %53 ]
  %57 = phi i64 [ %58, %55 ], [ %31, %53 ]
  %58 = add nsw i64 %57, -1
  %59 = add i64 %56, 8
  %60 = add nsw i64 %56, %54
  %61 = add nsw i64 %56, %33
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 1
  %64 = inttoptr i64 %60 to ptr
  store i64 %63, ptr %64, align 1
  %65 = icmp samesign ugt i64 %57, 1
  br i1 %65, label %55, label %144
66:
  %67 = load i64, ptr %19, align 8
  %68 = add i64 %67, 296
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = add i64 %67, 288
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = add i64 %67, 344
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = icmp eq i64 %76, 0
  br i1 %77, label %95, label %78
78:
  %79 = load i64, ptr %44, align 8
  %80 = shl i64 %70, 2
  %81 = add i64 %80, %54
  %82 = inttoptr i64 %81 to ptr
  %83 = load i32, ptr %82, align 4
  %84 = add i64 %79, %80
  %85 = inttoptr i64 %84 to ptr
  store i32 %83, ptr %85, align 4
  %86 = add i64 %67, 328
  %87 = inttoptr i64 %86 to ptr
  %88 = load i64, ptr %87, align 8
  %89 = add i64 %67, 336
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = or i64 %91, %73
  %93 = inttoptr i64 %88 to ptr
  %94 = tail call i64 %93(i64 %0, i64 %54, i64 %79, i64 %92)
  br label %95
95:
  %96 = phi i64 [ %79, %78 ], [ %54, %66 ]
  %97 = icmp eq i64 %73, 0
  br i1 %97, label %112, label %98
98:
  %99 = load i64, ptr %46, align 8
  store i64 %96, ptr %48, align 8
  store i64 %99, ptr %50, align 8
  %100 = load i64, ptr %15, align 8
  %101 = load i64, ptr %52, align 8
  %102 = inttoptr i64 %101 to ptr
  %103 = tail call i64 %102(i64 %0, i64 %73)
  %104 = load i64, ptr %10, align 8
  %105 = icmp eq i64 %104, 0
  br i1 %105, label %106, label %110
106:
  %107 = load i64, ptr %15, align 8
  %108 = sub nsw i64 %107, %100
  %109 = ashr i64 %108, 2
  br label %110
110:
  %111 = phi i64 [ %109, %106 ], [ 0, %98 ]
  store i64 %100, ptr %15, align 8
  br label %112
112:
  %113 = phi i64 [ %100, %110 ], [ %96, %95 ]
  %114 = phi i64 [ %111, %110 ], [ %70, %95 ]
  %115 = add i64 %67, 312
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = shl i64 %117, 3
  %119 = add i64 %140, -8
  %120 = add i64 %119, %118
  %121 = inttoptr i64 %120 to ptr
  store i64 0, ptr %121, align 8
  %122 = icmp slt i64 %114, 1
  br i1 %122, label %133, label %123
123:
  %124 = phi i64 [ %125, %123 ], [ 0, %112 ]
  %125 = add nuw nsw i64 %124, 1
  %126 = shl i64 %124, 2
  %127 = add i64 %126, %113
  %128 = inttoptr i64 %127 to ptr
  %129 = load i32, ptr %128, align 4
  %130 = add i64 %126, %140
  %131 = inttoptr i64 %130 to ptr
  store i32 %129, ptr %131, align 4
  %132 = icmp eq i64 %114, %125
  br i1 %132, label %133, label %123
133:
  %134 = icmp eq i64 %138, %4
  br i1 %134, label %145, label %135
135:
  %136 = phi i64 [ %2, %35 ], [ %141, %133 ]
  %137 = phi i64 [ 0, %35 ], [ %138, %133 ]
  %138 = add nuw nsw i64 %137, 1
  %139 = mul nsw i64 %37, %137
  %140 = add nsw i64 %139, %36
  store i64 0, ptr %8, align 8
  call fastcc void @1(ptr %8, i64 %0, i64 %1, i64 %136, i64 %32)
  %141 = load i64, ptr %8, align 8
  store i64 %33, ptr %15, align 8
  %142 = load i64, ptr %10, align 8
  %143 = icmp eq i64 %142, 0
  br i1 %143, label %53, label %145
144:
  br i1 %42, label %66, label %133
145:
  %146 = load i64, ptr %10, align 8
  ret i64 %146
}
define i64 @find_violation(i64 %0, ptr %1, i64 %2, i64 %3) nounwind {
  %5 = add i64 %0, 40
  %6 = inttoptr i64 %5 to ptr
  store i64 0, ptr %6, align 8
  %7 = add i64 %0, 112
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %0, 48
  %11 = inttoptr i64 %10 to ptr
  store i64 %9, ptr %11, align 8
  %12 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %13 = ptrtoint ptr %12 to i64
  %14 = add i64 %0, 32
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add i64 %16, 168
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = sub nsw i64 %13, %19
  %21 = add i64 %0, 128
  %22 = inttoptr i64 %21 to ptr
  store i64 %20, ptr %22, align 8
  %23 = load i64, ptr %15, align 8
  %24 = ptrtoint ptr %1 to i64
  %25 = add i64 %23, 312
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = tail call i64 @llvm.smax.i64(i64 %2, i64 0)
  %29 = add i64 %0, 184
  %30 = inttoptr i64 %29 to ptr
  %31 = add i64 %0, 56
  %32 = inttoptr i64 %31 to ptr
  %33 = add i64 %0, 64
  %34 = inttoptr i64 %33 to ptr
  %35 = add i64 %23, 248
  %36 = inttoptr i64 %35 to ptr
  %37 = add i64 %0, 88
  %38 = inttoptr i64 %37 to ptr
  br label %39
39:
  %40 = phi i64 [ 0, %4 ], [ %43, %51 ]
  %41 = icmp eq i64 %40, %28
  br i1 %41, label %63, label %42
42:
  %43 = add nuw i64 %40, 1
  %44 = mul i64 %40, %3
  %45 = add i64 %44, %27
  %46 = shl i64 %45, 3
  %47 = add i64 %46, %24
  %48 = load i64, ptr %30, align 8
  store i64 %47, ptr %32, align 8
  store i64 %48, ptr %34, align 8
  %49 = load i64, ptr %36, align 8
  %50 = icmp eq i64 %49, 0
  br i1 %50, label %51, label %54
51:
  %52 = load i64, ptr %6, align 8
  %53 = icmp eq i64 %52, 0
  br i1 %53, label %39, label %63
54:
  %55 = load i64, ptr %38, align 8
  %56 = inttoptr i64 %55 to ptr
  %57 = tail call i64 %56(i64 %0, i64 %49)
  %58 = and i64 %57, -257
  %59 = icmp eq i64 %58, 2
  br i1 %59, label %61, label %60
60:
  store i64 2, ptr %6, align 8
  br label %61
61:
  %62 = icmp eq i64 %57, 258
  br i1 %62, label %51, label %63
63:
  %64 = phi i64 [ %40, %51 ], [ %40, %61 ], [ -1, %39 ]
  ret i64 %64
}
declare i64 @llvm.smin.i64(i64, i64)
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
