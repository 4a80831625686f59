; made from f133da6562b1832a6765264179873de422fe42a8d96f4bd8a1585e247507f6ef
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
  %16 = phi i64 [ %6, %7 ], [ %5, %17 ], [ %475, %474 ], [ %472, %471 ]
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
  br label %474
37:
  %38 = shl i64 %476, 2
  %39 = add i64 %38, %3
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = zext i32 %41 to i64
  %43 = and i64 %42, 3
  %44 = icmp eq i64 %43, 0
  %45 = icmp ne i32 %41, 0
  %46 = and i1 %45, %44
  br i1 %46, label %58, label %47
47:
  %48 = icmp ugt i32 %41, 127
  br i1 %48, label %49, label %465
49:
  %50 = phi i64 [ %56, %49 ], [ %42, %47 ]
  %51 = phi i64 [ %55, %49 ], [ %475, %47 ]
  %52 = trunc i64 %50 to i8
  %53 = or i8 %52, -128
  %54 = inttoptr i64 %51 to ptr
  store i8 %53, ptr %54, align 1
  %55 = add nsw i64 %51, 1
  %56 = lshr i64 %50, 7
  %57 = icmp samesign ugt i64 %50, 16383
  br i1 %57, label %49, label %465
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
  br i1 %69, label %479, label %70
70:
  %71 = load i64, ptr %25, align 8
  %72 = shl nuw nsw i64 %42, 1
  %73 = add nsw i64 %71, %72
  %74 = inttoptr i64 %73 to ptr
  %75 = load i32, ptr %74, align 4
  %76 = lshr i32 %75, 1
  %77 = zext nneg i32 %76 to i64
  %78 = and i64 %42, 4
  %79 = icmp ne i64 %78, 0
  %80 = sext i1 %79 to i64
  %81 = lshr exact i64 %78, 2
  %82 = shl nuw nsw i64 %77, 4
  %83 = add nuw nsw i64 %78, 4
  %84 = or disjoint i64 %82, %83
  %85 = or i64 %84, 4
  %86 = icmp ugt i32 %75, 15
  br i1 %86, label %491, label %500
87:
  %88 = sub nsw i64 %512, %475
  %89 = icmp slt i64 %88, 256
  br i1 %89, label %90, label %471
90:
  %91 = load i64, ptr %25, align 8
  %92 = add nsw i64 %91, %72
  %93 = inttoptr i64 %92 to ptr
  %94 = load i32, ptr %93, align 4
  %95 = lshr i32 %94, 1
  %96 = zext nneg i32 %95 to i64
  br i1 %79, label %97, label %108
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
  br i1 %110, label %121, label %111
111:
  %112 = add nsw i64 %92, 8
  %113 = inttoptr i64 %112 to ptr
  %114 = load i32, ptr %113, align 4
  %115 = zext i32 %114 to i64
  %116 = and i32 %114, 1
  %117 = icmp ne i32 %116, 0
  %118 = and i64 %115, 255
  %119 = icmp eq i64 %118, 10
  %120 = or i1 %117, %119
  br i1 %120, label %121, label %449
121:
  %122 = phi i64 [ -1, %108 ], [ %453, %449 ], [ 1, %111 ]
  %123 = icmp eq i64 %109, 6
  %124 = select i1 %123, i64 %96, i64 %122
  %125 = xor i64 %109, -7046029254386353131
  %126 = zext i64 %125 to i128
  %127 = xor i64 %124, -2960836687051489901
  %128 = zext i64 %127 to i128
  %129 = mul nuw i128 %128, %126
  %130 = lshr i128 %129, 64
  %131 = xor i128 %130, %129
  %132 = trunc i128 %131 to i64
  %133 = load i64, ptr %23, align 8
  %134 = load i64, ptr %27, align 8
  %135 = shl i64 %132, 3
  %136 = and i64 %135, 32760
  %137 = add i64 %136, %134
  %138 = inttoptr i64 %137 to ptr
  %139 = load atomic i64, ptr %138 acquire, align 8
  %140 = shl nsw i64 %139, 4
  %141 = icmp slt i64 %140, %133
  br i1 %141, label %142, label %150
142:
  %143 = load atomic i64, ptr %29 acquire, align 8
  %144 = icmp slt i64 %143, %133
  br i1 %144, label %145, label %150
145:
  %146 = load atomic i64, ptr %31 acquire, align 8
  %147 = add nsw i64 %146, %88
  %148 = mul nsw i64 %133, 24
  %149 = icmp sge i64 %147, %148
  br label %150
150:
  %151 = phi i1 [ %149, %145 ], [ true, %142 ], [ true, %121 ]
  %152 = xor i64 %88, -7046029254386353131
  %153 = zext i64 %152 to i128
  %154 = mul nuw i128 %153, 15485907386658061715
  %155 = lshr i128 %154, 64
  %156 = xor i128 %155, %154
  %157 = trunc i128 %156 to i64
  %158 = and i64 %88, -8
  %159 = add nsw i64 %158, %475
  %160 = tail call i64 @llvm.smax.i64(i64 %88, i64 7)
  %161 = lshr i64 %160, 3
  %162 = icmp eq i64 %161, 0
  br i1 %162, label %321, label %360
163:
  %164 = load i64, ptr %25, align 8
  %165 = add i64 %164, 96
  %166 = inttoptr i64 %165 to ptr
  %167 = load i64, ptr %166, align 8
  %168 = add nsw i64 %167, 8
  %169 = add i64 %164, 104
  %170 = inttoptr i64 %169 to ptr
  %171 = load i64, ptr %170, align 8
  %172 = inttoptr i64 %171 to ptr
  %173 = tail call i64 %172(i64 %168)
  br i1 %162, label %174, label %208
174:
  %175 = phi i64 [ %157, %163 ], [ %221, %208 ]
  %176 = load i64, ptr %323, align 1
  %177 = and i64 %176, %328
  %178 = xor i64 %177, %175
  %179 = zext i64 %178 to i128
  %180 = mul nuw i128 %179, 15485907386658061715
  %181 = lshr i128 %180, 64
  %182 = and i128 %180, 18446744073709551615
  %183 = xor i128 %181, %182
  %184 = mul nuw i128 %183, 15485907386658061715
  %185 = lshr i128 %184, 64
  %186 = xor i128 %185, %184
  %187 = trunc i128 %186 to i64
  %188 = lshr i64 %187, 2
  %189 = load i64, ptr %33, align 8
  %190 = load i64, ptr %23, align 8
  %191 = shl nsw i64 %190, 1
  %192 = add i64 %191, 4611686018427387903
  %193 = and i64 %188, %192
  %194 = shl nsw i64 %193, 3
  %195 = add nsw i64 %194, %189
  %196 = inttoptr i64 %195 to ptr
  %197 = load atomic i64, ptr %196 acquire, align 8
  %198 = icmp eq i64 %197, 0
  br i1 %198, label %275, label %199
199:
  %200 = load i64, ptr %34, align 8
  %201 = load i64, ptr %36, align 8
  %202 = shl i64 %197, 2
  %203 = add i64 %201, %202
  %204 = inttoptr i64 %203 to ptr
  %205 = load i32, ptr %204, align 4
  %206 = zext i32 %205 to i64
  %207 = add nsw i64 %200, %206
  br label %223
208:
  %209 = phi i64 [ %221, %208 ], [ %157, %163 ]
  %210 = phi i64 [ %212, %208 ], [ %161, %163 ]
  %211 = phi i64 [ %213, %208 ], [ %475, %163 ]
  %212 = add nsw i64 %210, -1
  %213 = add i64 %211, 8
  %214 = inttoptr i64 %211 to ptr
  %215 = load i64, ptr %214, align 1
  %216 = xor i64 %215, %209
  %217 = zext i64 %216 to i128
  %218 = mul nuw i128 %217, 15485907386658061715
  %219 = lshr i128 %218, 64
  %220 = xor i128 %219, %218
  %221 = trunc i128 %220 to i64
  %222 = icmp sgt i64 %210, 1
  br i1 %222, label %208, label %174
223:
  %224 = phi i64 [ %273, %255 ], [ %207, %199 ]
  %225 = phi i64 [ %265, %255 ], [ %197, %199 ]
  %226 = phi i64 [ %256, %255 ], [ %188, %199 ]
  %227 = inttoptr i64 %224 to ptr
  %228 = load i8, ptr %227, align 1
  %229 = zext i8 %228 to i64
  %230 = icmp eq i64 %88, %229
  br i1 %230, label %231, label %255
231:
  %232 = add nsw i64 %224, 1
  br label %233
233:
  %234 = phi i64 [ 0, %231 ], [ %247, %245 ]
  %235 = phi i64 [ %161, %231 ], [ %246, %245 ]
  %236 = icmp sgt i64 %235, 0
  br i1 %236, label %245, label %237
237:
  %238 = add nsw i64 %232, %158
  %239 = inttoptr i64 %238 to ptr
  %240 = load i64, ptr %239, align 1
  %241 = load i64, ptr %323, align 1
  %242 = xor i64 %241, %240
  %243 = and i64 %242, %328
  %244 = icmp eq i64 %243, 0
  br i1 %244, label %314, label %255
245:
  %246 = add nsw i64 %235, -1
  %247 = add nuw nsw i64 %234, 8
  %248 = add nsw i64 %234, %232
  %249 = inttoptr i64 %248 to ptr
  %250 = load i64, ptr %249, align 1
  %251 = add nsw i64 %234, %475
  %252 = inttoptr i64 %251 to ptr
  %253 = load i64, ptr %252, align 1
  %254 = icmp eq i64 %250, %253
  br i1 %254, label %233, label %255
255:
  %256 = add nuw nsw i64 %226, 1
  %257 = load i64, ptr %33, align 8
  %258 = load i64, ptr %23, align 8
  %259 = shl nsw i64 %258, 1
  %260 = add i64 %259, 9223372036854775807
  %261 = and i64 %260, %256
  %262 = shl nsw i64 %261, 3
  %263 = add nsw i64 %262, %257
  %264 = inttoptr i64 %263 to ptr
  %265 = load atomic i64, ptr %264 acquire, align 8
  %266 = load i64, ptr %34, align 8
  %267 = load i64, ptr %36, align 8
  %268 = shl i64 %265, 2
  %269 = add i64 %267, %268
  %270 = inttoptr i64 %269 to ptr
  %271 = load i32, ptr %270, align 4
  %272 = zext i32 %271 to i64
  %273 = add nsw i64 %266, %272
  %274 = icmp eq i64 %265, 0
  br i1 %274, label %275, label %223
275:
  %276 = phi ptr [ %196, %174 ], [ %264, %255 ]
  %277 = load i64, ptr %23, align 8
  %278 = load i64, ptr %27, align 8
  %279 = add i64 %278, %136
  %280 = inttoptr i64 %279 to ptr
  %281 = load atomic i64, ptr %280 acquire, align 8
  %282 = shl nsw i64 %281, 4
  %283 = icmp slt i64 %282, %277
  br i1 %283, label %284, label %314
284:
  %285 = load atomic i64, ptr %29 acquire, align 8
  %286 = icmp slt i64 %285, %277
  br i1 %286, label %287, label %314
287:
  %288 = load atomic i64, ptr %31 acquire, align 8
  %289 = add nsw i64 %288, %88
  %290 = mul nsw i64 %277, 24
  %291 = icmp slt i64 %289, %290
  br i1 %291, label %292, label %314
292:
  %293 = load i64, ptr %34, align 8
  %294 = add nsw i64 %293, %288
  %295 = trunc i64 %88 to i8
  %296 = inttoptr i64 %294 to ptr
  store i8 %295, ptr %296, align 1
  %297 = add nsw i64 %294, 1
  %298 = add nuw nsw i64 %88, 7
  %299 = lshr i64 %298, 3
  %300 = icmp slt i64 %88, 1
  %301 = icmp eq i64 %299, 0
  %302 = select i1 %300, i1 true, i1 %301
  br i1 %302, label %428, label %303
303:
  %304 = phi i64 [ %306, %303 ], [ %299, %292 ]
  %305 = phi i64 [ %307, %303 ], [ 0, %292 ]
  %306 = add nsw i64 %304, -1
  %307 = add nuw i64 %305, 8
  %308 = add nsw i64 %297, %305
  %309 = add nsw i64 %305, %475
  %310 = inttoptr i64 %309 to ptr
  %311 = load i64, ptr %310, align 1
  %312 = inttoptr i64 %308 to ptr
  store i64 %311, ptr %312, align 1
  %313 = icmp samesign ugt i64 %304, 1
  br i1 %313, label %303, label %428
314:
  %315 = phi i64 [ %429, %428 ], [ 0, %287 ], [ 0, %284 ], [ 0, %275 ], [ %225, %237 ]
  %316 = add i64 %164, 112
  %317 = inttoptr i64 %316 to ptr
  %318 = load i64, ptr %317, align 8
  %319 = inttoptr i64 %318 to ptr
  %320 = tail call i64 %319(i64 %168)
  br label %445
321:
  %322 = phi i64 [ %157, %150 ], [ %373, %360 ]
  %323 = inttoptr i64 %159 to ptr
  %324 = load i64, ptr %323, align 1
  %325 = shl i64 %88, 3
  %326 = and i64 %325, 56
  %327 = shl nsw i64 -1, %326
  %328 = xor i64 %327, -1
  %329 = and i64 %324, %328
  %330 = xor i64 %329, %322
  %331 = zext i64 %330 to i128
  %332 = mul nuw i128 %331, 15485907386658061715
  %333 = lshr i128 %332, 64
  %334 = and i128 %332, 18446744073709551615
  %335 = xor i128 %333, %334
  %336 = mul nuw i128 %335, 15485907386658061715
  %337 = lshr i128 %336, 64
  %338 = xor i128 %337, %336
  %339 = trunc i128 %338 to i64
  %340 = lshr i64 %339, 2
  %341 = load i64, ptr %33, align 8
  %342 = load i64, ptr %23, align 8
  %343 = shl nsw i64 %342, 1
  %344 = add i64 %343, 4611686018427387903
  %345 = and i64 %340, %344
  %346 = shl nsw i64 %345, 3
  %347 = add nsw i64 %346, %341
  %348 = inttoptr i64 %347 to ptr
  %349 = load atomic i64, ptr %348 acquire, align 8
  %350 = icmp eq i64 %349, 0
  br i1 %350, label %427, label %351
351:
  %352 = load i64, ptr %34, align 8
  %353 = load i64, ptr %36, align 8
  %354 = shl i64 %349, 2
  %355 = add i64 %353, %354
  %356 = inttoptr i64 %355 to ptr
  %357 = load i32, ptr %356, align 4
  %358 = zext i32 %357 to i64
  %359 = add nsw i64 %352, %358
  br label %375
360:
  %361 = phi i64 [ %373, %360 ], [ %157, %150 ]
  %362 = phi i64 [ %364, %360 ], [ %161, %150 ]
  %363 = phi i64 [ %365, %360 ], [ %475, %150 ]
  %364 = add nsw i64 %362, -1
  %365 = add i64 %363, 8
  %366 = inttoptr i64 %363 to ptr
  %367 = load i64, ptr %366, align 1
  %368 = xor i64 %367, %361
  %369 = zext i64 %368 to i128
  %370 = mul nuw i128 %369, 15485907386658061715
  %371 = lshr i128 %370, 64
  %372 = xor i128 %371, %370
  %373 = trunc i128 %372 to i64
  %374 = icmp samesign ugt i64 %362, 1
  br i1 %374, label %360, label %321
375:
  %376 = phi i64 [ %425, %407 ], [ %359, %351 ]
  %377 = phi i64 [ %417, %407 ], [ %349, %351 ]
  %378 = phi i64 [ %408, %407 ], [ %340, %351 ]
  %379 = inttoptr i64 %376 to ptr
  %380 = load i8, ptr %379, align 1
  %381 = zext i8 %380 to i64
  %382 = icmp eq i64 %88, %381
  br i1 %382, label %383, label %407
383:
  %384 = add nsw i64 %376, 1
  br label %385
385:
  %386 = phi i64 [ 0, %383 ], [ %399, %397 ]
  %387 = phi i64 [ %161, %383 ], [ %398, %397 ]
  %388 = icmp sgt i64 %387, 0
  br i1 %388, label %397, label %389
389:
  %390 = add nsw i64 %384, %158
  %391 = inttoptr i64 %390 to ptr
  %392 = load i64, ptr %391, align 1
  %393 = load i64, ptr %323, align 1
  %394 = xor i64 %393, %392
  %395 = and i64 %394, %328
  %396 = icmp eq i64 %395, 0
  br i1 %396, label %445, label %407
397:
  %398 = add nsw i64 %387, -1
  %399 = add nuw nsw i64 %386, 8
  %400 = add nsw i64 %386, %384
  %401 = inttoptr i64 %400 to ptr
  %402 = load i64, ptr %401, align 1
  %403 = add nsw i64 %386, %475
  %404 = inttoptr i64 %403 to ptr
  %405 = load i64, ptr %404, align 1
  %406 = icmp eq i64 %402, %405
  br i1 %406, label %385, label %407
407:
  %408 = add nuw nsw i64 %378, 1
  %409 = load i64, ptr %33, align 8
  %410 = load i64, ptr %23, align 8
  %411 = shl nsw i64 %410, 1
  %412 = add i64 %411, 9223372036854775807
  %413 = and i64 %412, %408
  %414 = shl nsw i64 %413, 3
  %415 = add nsw i64 %414, %409
  %416 = inttoptr i64 %415 to ptr
  %417 = load atomic i64, ptr %416 acquire, align 8
  %418 = load i64, ptr %34, align 8
  %419 = load i64, ptr %36, align 8
  %420 = shl i64 %417, 2
  %421 = add i64 %419, %420
  %422 = inttoptr i64 %421 to ptr
  %423 = load i32, ptr %422, align 4
  %424 = zext i32 %423 to i64
  %425 = add nsw i64 %418, %424
  %426 = icmp eq i64 %417, 0
  br i1 %426, label %427, label %375
427:
  br i1 %151, label %471, label %163
428:
  %429 = load i64, ptr %29, align 8
  %430 = load i64, ptr %36, align 8
  %431 = load i64, ptr %31, align 8
  %432 = trunc i64 %431 to i32
  %433 = shl i64 %429, 2
  %434 = add i64 %430, %433
  %435 = inttoptr i64 %434 to ptr
  store i32 %432, ptr %435, align 4
  store atomic i64 %429, ptr %276 release, align 8
  %436 = load i64, ptr %31, align 8
  %437 = add nsw i64 %88, 1
  %438 = add i64 %437, %436
  store atomic i64 %438, ptr %31 release, align 8
  %439 = add nsw i64 %429, 1
  store atomic i64 %439, ptr %29 release, align 8
  %440 = load i64, ptr %27, align 8
  %441 = add i64 %440, %136
  %442 = inttoptr i64 %441 to ptr
  %443 = load i64, ptr %442, align 8
  %444 = add nsw i64 %443, 1
  store atomic i64 %444, ptr %442 release, align 8
  br label %314
445:
  %446 = phi i64 [ %315, %314 ], [ %377, %389 ]
  %447 = shl i64 %446, 3
  %448 = icmp eq i64 %447, 0
  br i1 %448, label %471, label %454
449:
  %450 = and i32 %114, 2
  %451 = icmp eq i32 %450, 0
  %452 = select i1 %451, i64 4, i64 254
  %453 = and i64 %452, %115
  br label %121
454:
  %455 = load i64, ptr %21, align 8
  %456 = load i64, ptr %23, align 8
  %457 = add i64 %456, 536870911
  %458 = and i64 %457, %59
  %459 = shl nuw nsw i64 %458, 3
  %460 = add nsw i64 %459, %455
  %461 = shl i64 %446, 35
  %462 = or disjoint i64 %461, %42
  %463 = inttoptr i64 %460 to ptr
  store atomic i64 %462, ptr %463 release, align 8
  %464 = icmp sgt i64 %447, 127
  br i1 %464, label %514, label %465
465:
  %466 = phi i64 [ %489, %482 ], [ %521, %514 ], [ %480, %479 ], [ %447, %454 ], [ %42, %47 ], [ %56, %49 ]
  %467 = phi i64 [ %488, %482 ], [ %520, %514 ], [ %475, %479 ], [ %475, %454 ], [ %475, %47 ], [ %55, %49 ]
  %468 = trunc i64 %466 to i8
  %469 = inttoptr i64 %467 to ptr
  store i8 %468, ptr %469, align 1
  %470 = add nsw i64 %467, 1
  br label %471
471:
  %472 = phi i64 [ %512, %87 ], [ %512, %500 ], [ %512, %427 ], [ %512, %445 ], [ %470, %465 ]
  %473 = icmp eq i64 %477, %4
  br i1 %473, label %15, label %474
474:
  %475 = phi i64 [ %5, %19 ], [ %472, %471 ]
  %476 = phi i64 [ 0, %19 ], [ %477, %471 ]
  %477 = add nuw nsw i64 %476, 1
  %478 = icmp slt i64 %475, %6
  br i1 %478, label %37, label %15
479:
  %480 = lshr i64 %67, 32
  %481 = icmp ugt i64 %67, 549755813887
  br i1 %481, label %482, label %465
482:
  %483 = phi i64 [ %489, %482 ], [ %480, %479 ]
  %484 = phi i64 [ %488, %482 ], [ %475, %479 ]
  %485 = trunc i64 %483 to i8
  %486 = or i8 %485, -128
  %487 = inttoptr i64 %484 to ptr
  store i8 %486, ptr %487, align 1
  %488 = add nsw i64 %484, 1
  %489 = lshr i64 %483, 7
  %490 = icmp samesign ugt i64 %483, 16383
  br i1 %490, label %482, label %465
491:
  %492 = phi i64 [ %498, %491 ], [ %85, %70 ]
  %493 = phi i64 [ %497, %491 ], [ %475, %70 ]
  %494 = trunc i64 %492 to i8
  %495 = or i8 %494, -128
  %496 = inttoptr i64 %493 to ptr
  store i8 %495, ptr %496, align 1
  %497 = add nsw i64 %493, 1
  %498 = lshr i64 %492, 7
  %499 = icmp samesign ugt i64 %492, 16383
  br i1 %499, label %491, label %500
500:
  %501 = phi i64 [ %85, %70 ], [ %498, %491 ]
  %502 = phi i64 [ %475, %70 ], [ %497, %491 ]
  %503 = trunc nuw nsw i64 %501 to i8
  %504 = inttoptr i64 %502 to ptr
  store i8 %503, ptr %504, align 1
  %505 = add nsw i64 %502, 1
  %506 = load i64, ptr %25, align 8
  %507 = shl nsw i64 %80, 2
  %508 = add nuw nsw i64 %72, 8
  %509 = add nsw i64 %508, %507
  %510 = add i64 %509, %506
  %511 = add nuw nsw i64 %81, %77
  store i64 0, ptr %8, align 8
  call fastcc void @0(ptr %8, i64 %1, i64 %2, i64 %510, i64 %511, i64 %505, i64 %6)
  %512 = load i64, ptr %8, align 8
  %513 = icmp slt i64 %512, %6
  br i1 %513, label %87, label %471
514:
  %515 = phi i64 [ %521, %514 ], [ %447, %454 ]
  %516 = phi i64 [ %520, %514 ], [ %475, %454 ]
  %517 = trunc i64 %515 to i8
  %518 = or i8 %517, -128
  %519 = inttoptr i64 %516 to ptr
  store i8 %518, ptr %519, align 1
  %520 = add nsw i64 %516, 1
  %521 = lshr i64 %515, 7
  %522 = icmp samesign ugt i64 %515, 16383
  br i1 %522, label %514, label %465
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
  br i1 %10, label %105, label %11
11:
  %12 = add i64 %1, 48
  %13 = inttoptr i64 %12 to ptr
  %14 = add i64 %1, 40
  %15 = inttoptr i64 %14 to ptr
  %16 = add i64 %1, 32
  %17 = inttoptr i64 %16 to ptr
  %18 = add i64 %1, 360
  %19 = inttoptr i64 %18 to ptr
  %20 = add i64 %1, 368
  %21 = inttoptr i64 %20 to ptr
  %22 = add i64 %1, 376
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %2, 24
  %25 = inttoptr i64 %24 to ptr
  %26 = inttoptr i64 %2 to ptr
  %27 = add i64 %2, 8
  %28 = inttoptr i64 %27 to ptr
  br label %110
29:
  %30 = phi i8 [ %41, %29 ], [ %115, %110 ]
  %31 = phi i64 [ %39, %29 ], [ %111, %110 ]
  %32 = phi i64 [ %37, %29 ], [ 0, %110 ]
  %33 = phi i64 [ %38, %29 ], [ 0, %110 ]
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
  %44 = phi i8 [ %115, %110 ], [ %41, %29 ]
  %45 = phi i64 [ %111, %110 ], [ %39, %29 ]
  %46 = phi i64 [ 0, %110 ], [ %37, %29 ]
  %47 = phi i64 [ 0, %110 ], [ %38, %29 ]
  %48 = zext nneg i8 %44 to i64
  %49 = shl i64 %48, %47
  %50 = or i64 %49, %46
  %51 = add nsw i64 %45, 1
  %52 = load i64, ptr %13, align 8
  %53 = and i64 %50, 3
  %54 = icmp eq i64 %53, 0
  %55 = icmp ne i64 %50, 0
  %56 = and i1 %55, %54
  br i1 %56, label %61, label %57
57:
  %58 = trunc i64 %50 to i32
  %59 = inttoptr i64 %52 to ptr
  store i32 %58, ptr %59, align 4
  %60 = add nsw i64 %52, 4
  store i64 %60, ptr %13, align 8
  br label %107
61:
  %62 = and i64 %50, 4
  %63 = icmp eq i64 %62, 0
  br i1 %63, label %78, label %64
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
  br i1 %71, label %117, label %72
72:
  %73 = inttoptr i64 %52 to ptr
  br label %74
74:
  %75 = phi ptr [ %73, %72 ], [ %120, %520 ]
  %76 = phi i32 [ 0, %72 ], [ %522, %520 ]
  store i32 %76, ptr %75, align 4
  %77 = add nsw i64 %52, 4
  store i64 %77, ptr %13, align 8
  br label %107
78:
  %79 = load i64, ptr %25, align 8
  %80 = add i64 %79, %50
  %81 = inttoptr i64 %80 to ptr
  %82 = load atomic i64, ptr %81 acquire, align 8
  %83 = icmp eq i64 %82, 0
  br i1 %83, label %89, label %84
84:
  %85 = load i64, ptr %13, align 8
  %86 = trunc i64 %82 to i32
  %87 = inttoptr i64 %85 to ptr
  store i32 %86, ptr %87, align 4
  %88 = add nsw i64 %85, 4
  store i64 %88, ptr %13, align 8
  br label %107
89:
  %90 = load i64, ptr %26, align 8
  %91 = load i64, ptr %28, align 8
  %92 = ashr exact i64 %50, 1
  %93 = add i64 %91, %92
  %94 = inttoptr i64 %93 to ptr
  %95 = load i32, ptr %94, align 4
  %96 = zext i32 %95 to i64
  %97 = add i64 %90, 1
  %98 = add i64 %97, %96
  store i64 0, ptr %9, align 8
  call fastcc void @1(ptr %9, i64 %1, i64 %2, i64 %98, i64 1)
  %99 = load i64, ptr %25, align 8
  %100 = inttoptr i64 %52 to ptr
  %101 = load i32, ptr %100, align 4
  %102 = zext i32 %101 to i64
  %103 = add i64 %99, %50
  %104 = inttoptr i64 %103 to ptr
  store atomic i64 %102, ptr %104 release, align 8
  br label %107
105:
  %106 = phi i64 [ %3, %5 ], [ %108, %107 ]
  store i64 %106, ptr %0, align 8
  ret void
107:
  %108 = phi i64 [ %51, %57 ], [ %69, %74 ], [ %51, %84 ], [ %51, %89 ]
  %109 = icmp sgt i64 %112, 1
  br i1 %109, label %110, label %105
110:
  %111 = phi i64 [ %3, %11 ], [ %108, %107 ]
  %112 = phi i64 [ %4, %11 ], [ %113, %107 ]
  %113 = add nsw i64 %112, -1
  %114 = inttoptr i64 %111 to ptr
  %115 = load i8, ptr %114, align 1
  %116 = icmp slt i8 %115, 0
  br i1 %116, label %29, label %43
117:
  %118 = shl nuw nsw i64 %66, 2
  %119 = add nsw i64 %118, %52
  %120 = inttoptr i64 %52 to ptr
  %121 = load i32, ptr %120, align 4
  %122 = zext i32 %121 to i64
  %123 = mul nuw nsw i64 %66, %122
  %124 = load i64, ptr %17, align 8
  %125 = load i64, ptr %13, align 8
  %126 = sub nsw i64 %125, %119
  %127 = ashr i64 %126, 2
  store i64 %119, ptr %13, align 8
  %128 = shl i64 %127, 32
  %129 = or disjoint i64 %128, %123
  %130 = xor i64 %129, -7046029254386353131
  %131 = icmp sgt i64 %127, 3
  br i1 %131, label %132, label %411
132:
  %133 = add i64 %119, 8
  %134 = add nsw i64 %127, -8
  br label %391
135:
  store i64 0, ptr %6, align 8
  store i64 0, ptr %7, align 8
  %136 = load i64, ptr %15, align 8
  %137 = icmp eq i64 %136, 0
  br i1 %137, label %138, label %389
138:
  %139 = load i64, ptr %17, align 8
  %140 = and i64 %126, -4
  %141 = add nsw i64 %140, 7
  %142 = and i64 %141, -8
  %143 = add nsw i64 %142, 8
  %144 = add i64 %139, 416
  %145 = inttoptr i64 %144 to ptr
  %146 = load i64, ptr %145, align 8
  %147 = icmp eq i64 %146, 0
  br i1 %147, label %299, label %148
148:
  %149 = add i64 %139, 96
  %150 = inttoptr i64 %149 to ptr
  %151 = load i64, ptr %150, align 8
  %152 = shl nuw nsw i64 %443, 7
  %153 = or disjoint i64 %152, 8
  %154 = add i64 %153, %151
  %155 = add i64 %139, 104
  %156 = inttoptr i64 %155 to ptr
  %157 = load i64, ptr %156, align 8
  %158 = inttoptr i64 %157 to ptr
  %159 = tail call i64 %158(i64 %154)
  %160 = add i64 %139, 120
  %161 = inttoptr i64 %160 to ptr
  %162 = load i64, ptr %161, align 8
  %163 = add i64 %162, %444
  %164 = inttoptr i64 %163 to ptr
  %165 = load atomic i64, ptr %164 acquire, align 8
  %166 = add i64 %139, 80
  %167 = inttoptr i64 %166 to ptr
  %168 = load i64, ptr %167, align 8
  %169 = add nsw i64 %165, -8
  %170 = shl i64 %451, %169
  %171 = add nsw i64 %170, %168
  %172 = shl nsw i64 -1, %169
  %173 = xor i64 %172, -1
  %174 = and i64 %439, %173
  %175 = shl nuw nsw i64 %174, 3
  %176 = add i64 %175, %171
  %177 = inttoptr i64 %176 to ptr
  %178 = load atomic i64, ptr %177 acquire, align 8
  %179 = icmp eq i64 %178, 0
  br i1 %179, label %180, label %332
180:
  %181 = load i64, ptr %17, align 8
  %182 = icmp slt i64 %127, 1
  br i1 %182, label %183, label %272
183:
  %184 = phi i64 [ %123, %180 ], [ %285, %272 ]
  %185 = load i64, ptr %19, align 8
  %186 = icmp eq i64 %123, 0
  %187 = select i1 %186, i64 0, i64 8
  %188 = and i64 %185, 8
  %189 = xor i64 %188, %187
  %190 = add nsw i64 %189, %185
  %191 = add nsw i64 %190, %143
  %192 = load i64, ptr %21, align 8
  %193 = icmp sgt i64 %191, %192
  br i1 %193, label %200, label %194
194:
  %195 = load i64, ptr %23, align 8
  %196 = add i64 %181, 128
  %197 = inttoptr i64 %196 to ptr
  %198 = load i64, ptr %197, align 8
  %199 = icmp eq i64 %195, %198
  br label %200
200:
  %201 = phi i1 [ %199, %194 ], [ false, %183 ]
  %202 = icmp sgt i64 %142, 1023
  br i1 %202, label %207, label %203
203:
  %204 = shl nuw nsw i64 %184, 1
  %205 = icmp sgt i64 %204, %190
  %206 = select i1 %201, i1 %205, i1 false
  br i1 %206, label %207, label %236
207:
  %208 = add nsw i64 %142, 16
  %209 = add i64 %181, 512
  %210 = inttoptr i64 %209 to ptr
  %211 = load atomic i64, ptr %210 acquire, align 8
  %212 = add nsw i64 %211, %208
  %213 = add i64 %181, 88
  %214 = inttoptr i64 %213 to ptr
  %215 = load atomic i64, ptr %214 acquire, align 8
  %216 = shl i64 8, %215
  %217 = add nsw i64 %212, %216
  %218 = add i64 %181, 136
  %219 = inttoptr i64 %218 to ptr
  %220 = load i64, ptr %219, align 8
  %221 = icmp sgt i64 %217, %220
  br i1 %221, label %292, label %222
222:
  %223 = atomicrmw add ptr %210, i64 %208 acq_rel, align 8
  %224 = freeze i64 %223
  %225 = add nsw i64 %224, %208
  %226 = load atomic i64, ptr %214 acquire, align 8
  %227 = shl i64 8, %226
  %228 = add nsw i64 %225, %227
  %229 = load i64, ptr %219, align 8
  %230 = icmp sgt i64 %228, %229
  br i1 %230, label %292, label %231
231:
  %232 = icmp eq i64 %224, 0
  %233 = and i64 %224, 8
  %234 = xor i64 %233, %187
  %235 = add nsw i64 %234, %224
  br i1 %232, label %292, label %287
236:
  br i1 %201, label %269, label %237
237:
  %238 = add i64 %181, 512
  %239 = inttoptr i64 %238 to ptr
  %240 = load atomic i64, ptr %239 acquire, align 8
  %241 = add nsw i64 %240, 4096
  %242 = add i64 %181, 88
  %243 = inttoptr i64 %242 to ptr
  %244 = load atomic i64, ptr %243 acquire, align 8
  %245 = shl i64 8, %244
  %246 = add nsw i64 %241, %245
  %247 = add i64 %181, 136
  %248 = inttoptr i64 %247 to ptr
  %249 = load i64, ptr %248, align 8
  %250 = icmp sgt i64 %246, %249
  br i1 %250, label %292, label %251
251:
  %252 = atomicrmw add ptr %239, i64 4096 acq_rel, align 8
  %253 = add nsw i64 %252, 4096
  %254 = load atomic i64, ptr %243 acquire, align 8
  %255 = shl i64 8, %254
  %256 = add nsw i64 %255, %253
  %257 = load i64, ptr %248, align 8
  %258 = icmp sgt i64 %256, %257
  %259 = icmp eq i64 %252, 0
  %260 = or i1 %259, %258
  br i1 %260, label %292, label %261
261:
  %262 = and i64 %252, 8
  %263 = xor i64 %262, %187
  %264 = add nsw i64 %263, %252
  store i64 %253, ptr %21, align 8
  %265 = add i64 %181, 128
  %266 = inttoptr i64 %265 to ptr
  %267 = load i64, ptr %266, align 8
  store i64 %267, ptr %23, align 8
  %268 = add nsw i64 %264, %143
  br label %269
269:
  %270 = phi i64 [ %268, %261 ], [ %191, %236 ]
  %271 = phi i64 [ %264, %261 ], [ %190, %236 ]
  store i64 %270, ptr %19, align 8
  br label %287
272:
  %273 = phi i64 [ %285, %272 ], [ %123, %180 ]
  %274 = phi i64 [ %275, %272 ], [ 0, %180 ]
  %275 = add nuw nsw i64 %274, 1
  %276 = add nuw nsw i64 %274, %66
  %277 = shl i64 %276, 2
  %278 = add i64 %277, %52
  %279 = inttoptr i64 %278 to ptr
  %280 = load i32, ptr %279, align 4
  %281 = zext i32 %280 to i64
  %282 = and i64 %281, 3
  %283 = icmp eq i64 %282, 0
  %284 = tail call i64 @llvm.smax.i64(i64 %281, i64 %273)
  %285 = select i1 %283, i64 %284, i64 %273
  %286 = icmp eq i64 %127, %275
  br i1 %286, label %183, label %272
287:
  %288 = phi i64 [ %235, %231 ], [ %271, %269 ]
  %289 = icmp eq i64 %288, 0
  br i1 %289, label %292, label %290
290:
  store i64 0, ptr %6, align 8
  call fastcc void @2(ptr %6, i64 %139, i64 %288, i64 %119, i64 %127, i64 %123, i64 %439)
  %291 = load i64, ptr %6, align 8
  br label %292
292:
  %293 = phi i64 [ %291, %290 ], [ 0, %287 ], [ 0, %222 ], [ %338, %387 ], [ 0, %251 ], [ 0, %231 ], [ 0, %207 ], [ 0, %237 ]
  %294 = add i64 %139, 112
  %295 = inttoptr i64 %294 to ptr
  %296 = load i64, ptr %295, align 8
  %297 = inttoptr i64 %296 to ptr
  %298 = tail call i64 %297(i64 %154)
  br label %320
299:
  %300 = add i64 %139, 512
  %301 = inttoptr i64 %300 to ptr
  %302 = load i64, ptr %301, align 8
  %303 = icmp eq i64 %123, 0
  %304 = select i1 %303, i64 0, i64 8
  %305 = and i64 %302, 8
  %306 = xor i64 %305, %304
  %307 = add nsw i64 %306, %302
  %308 = add nsw i64 %307, %143
  %309 = add i64 %139, 88
  %310 = inttoptr i64 %309 to ptr
  %311 = load atomic i64, ptr %310 acquire, align 8
  %312 = shl i64 8, %311
  %313 = add nsw i64 %308, %312
  %314 = add i64 %139, 136
  %315 = inttoptr i64 %314 to ptr
  %316 = load i64, ptr %315, align 8
  %317 = icmp sgt i64 %313, %316
  br i1 %317, label %323, label %318
318:
  store i64 0, ptr %7, align 8
  call fastcc void @2(ptr %7, i64 %139, i64 %307, i64 %119, i64 %127, i64 %123, i64 %439)
  %319 = load i64, ptr %7, align 8
  store atomic i64 %308, ptr %301 release, align 8
  br label %320
320:
  %321 = phi i64 [ %293, %292 ], [ %319, %318 ]
  %322 = icmp eq i64 %321, 0
  br i1 %322, label %323, label %389
323:
  %324 = add i64 %139, 144
  %325 = inttoptr i64 %324 to ptr
  store i64 1, ptr %325, align 8
  %326 = add i64 %139, 64
  %327 = inttoptr i64 %326 to ptr
  store i64 1, ptr %327, align 8
  %328 = add i64 %139, 72
  %329 = inttoptr i64 %328 to ptr
  %330 = load i64, ptr %329, align 8
  %331 = inttoptr i64 %330 to ptr
  store i64 1, ptr %331, align 8
  store i64 2, ptr %15, align 8
  br label %389
332:
  %333 = phi i64 [ %352, %346 ], [ %178, %148 ]
  %334 = phi i64 [ %348, %346 ], [ %174, %148 ]
  %335 = lshr i64 %333, 32
  %336 = icmp eq i64 %335, %439
  br i1 %336, label %337, label %346
337:
  %338 = and i64 %333, 4294967295
  %339 = shl nuw nsw i64 %338, 1
  %340 = add nsw i64 %339, %139
  %341 = inttoptr i64 %340 to ptr
  %342 = load i32, ptr %341, align 4
  %343 = lshr i32 %342, 1
  %344 = zext nneg i32 %343 to i64
  %345 = icmp eq i64 %127, %344
  br i1 %345, label %354, label %346
346:
  %347 = add nuw nsw i64 %334, 1
  %348 = and i64 %347, %173
  %349 = shl i64 %348, 3
  %350 = add i64 %349, %171
  %351 = inttoptr i64 %350 to ptr
  %352 = load atomic i64, ptr %351 acquire, align 8
  %353 = icmp eq i64 %352, 0
  br i1 %353, label %180, label %332
354:
  %355 = and i64 %333, 7
  %356 = icmp eq i64 %355, 4
  br i1 %356, label %357, label %362
357:
  %358 = add i64 %340, 4
  %359 = inttoptr i64 %358 to ptr
  %360 = load i32, ptr %359, align 4
  %361 = zext i32 %360 to i64
  br label %362
362:
  %363 = phi i64 [ %361, %357 ], [ 0, %354 ]
  %364 = icmp eq i64 %363, %123
  br i1 %364, label %365, label %346
365:
  %366 = add nsw i64 %340, 8
  br label %367
367:
  %368 = phi i64 [ 0, %365 ], [ %385, %384 ]
  %369 = shl nsw i64 %368, 2
  %370 = add nsw i64 %366, %369
  %371 = add nsw i64 %369, %119
  %372 = inttoptr i64 %370 to ptr
  %373 = load <8 x i32>, ptr %372, align 4
  %374 = inttoptr i64 %371 to ptr
  %375 = load <8 x i32>, ptr %374, align 4
  %376 = icmp ne <8 x i32> %373, %375
  %377 = bitcast <8 x i1> %376 to i8
  %378 = icmp eq i8 %377, 0
  br i1 %378, label %384, label %379
379:
  %380 = tail call i8 @llvm.cttz.i8(i8 %377, i1 true)
  %381 = zext nneg i8 %380 to i64
  %382 = or disjoint i64 %368, %381
  %383 = icmp slt i64 %382, %127
  br i1 %383, label %346, label %387
384:
  %385 = add nuw nsw i64 %368, 8
  %386 = icmp slt i64 %385, %127
  br i1 %386, label %367, label %387
387:
  %388 = icmp eq i64 %338, 0
  br i1 %388, label %180, label %292
389:
  %390 = phi i64 [ 0, %135 ], [ 0, %323 ], [ %321, %320 ]
  br label %520
391:
  %392 = phi i64 [ %408, %391 ], [ %130, %132 ]
  %393 = phi i64 [ %409, %391 ], [ 0, %132 ]
  %394 = shl i64 %393, 2
  %395 = add i64 %394, %119
  %396 = inttoptr i64 %395 to ptr
  %397 = load i64, ptr %396, align 4
  %398 = xor i64 %397, -6884282663029611473
  %399 = add i64 %133, %394
  %400 = inttoptr i64 %399 to ptr
  %401 = load i64, ptr %400, align 4
  %402 = xor i64 %401, %392
  %403 = zext i64 %398 to i128
  %404 = zext i64 %402 to i128
  %405 = mul nuw i128 %404, %403
  %406 = lshr i128 %405, 64
  %407 = xor i128 %406, %405
  %408 = trunc i128 %407 to i64
  %409 = add nuw nsw i64 %393, 4
  %410 = icmp sgt i64 %393, %134
  br i1 %410, label %411, label %391
411:
  %412 = phi i64 [ %130, %117 ], [ %408, %391 ]
  %413 = phi i64 [ 0, %117 ], [ %409, %391 ]
  %414 = icmp slt i64 %413, %127
  br i1 %414, label %415, label %432
415:
  %416 = phi i64 [ %429, %415 ], [ %412, %411 ]
  %417 = phi i64 [ %430, %415 ], [ %413, %411 ]
  %418 = add i64 %417, %66
  %419 = shl i64 %418, 2
  %420 = add i64 %419, %52
  %421 = inttoptr i64 %420 to ptr
  %422 = load i32, ptr %421, align 4
  %423 = zext i32 %422 to i64
  %424 = xor i64 %416, %423
  %425 = zext i64 %424 to i128
  %426 = mul nuw i128 %425, 15485907386658061715
  %427 = lshr i128 %426, 64
  %428 = xor i128 %427, %426
  %429 = trunc i128 %428 to i64
  %430 = add nuw nsw i64 %417, 1
  %431 = icmp eq i64 %430, %127
  br i1 %431, label %432, label %415
432:
  %433 = phi i64 [ %412, %411 ], [ %429, %415 ]
  %434 = zext i64 %433 to i128
  %435 = mul nuw i128 %434, 15485907386658061715
  %436 = lshr i128 %435, 64
  %437 = xor i128 %436, %435
  %438 = trunc i128 %437 to i64
  %439 = and i64 %438, 4294967295
  %440 = add i64 %124, 120
  %441 = inttoptr i64 %440 to ptr
  %442 = load i64, ptr %441, align 8
  %443 = lshr i64 %439, 24
  %444 = shl nuw nsw i64 %443, 3
  %445 = add i64 %444, %442
  %446 = inttoptr i64 %445 to ptr
  %447 = load atomic i64, ptr %446 acquire, align 8
  %448 = add i64 %124, 80
  %449 = inttoptr i64 %448 to ptr
  %450 = load i64, ptr %449, align 8
  %451 = or disjoint i64 %444, 2048
  %452 = add nsw i64 %447, -8
  %453 = shl i64 %451, %452
  %454 = add nsw i64 %453, %450
  %455 = shl nsw i64 -1, %452
  %456 = xor i64 %455, -1
  %457 = and i64 %439, %456
  %458 = shl nuw nsw i64 %457, 3
  %459 = add i64 %454, %458
  %460 = inttoptr i64 %459 to ptr
  %461 = load atomic i64, ptr %460 acquire, align 8
  %462 = icmp eq i64 %461, 0
  br i1 %462, label %135, label %463
463:
  %464 = phi i64 [ %483, %477 ], [ %461, %432 ]
  %465 = phi i64 [ %479, %477 ], [ %457, %432 ]
  %466 = lshr i64 %464, 32
  %467 = icmp eq i64 %466, %439
  br i1 %467, label %468, label %477
468:
  %469 = and i64 %464, 4294967295
  %470 = shl nuw nsw i64 %469, 1
  %471 = add nsw i64 %470, %124
  %472 = inttoptr i64 %471 to ptr
  %473 = load i32, ptr %472, align 4
  %474 = lshr i32 %473, 1
  %475 = zext nneg i32 %474 to i64
  %476 = icmp eq i64 %127, %475
  br i1 %476, label %485, label %477
477:
  %478 = add nuw nsw i64 %465, 1
  %479 = and i64 %478, %456
  %480 = shl i64 %479, 3
  %481 = add i64 %480, %454
  %482 = inttoptr i64 %481 to ptr
  %483 = load atomic i64, ptr %482 acquire, align 8
  %484 = icmp eq i64 %483, 0
  br i1 %484, label %135, label %463
485:
  %486 = and i64 %464, 7
  %487 = icmp eq i64 %486, 4
  br i1 %487, label %488, label %493
488:
  %489 = add i64 %471, 4
  %490 = inttoptr i64 %489 to ptr
  %491 = load i32, ptr %490, align 4
  %492 = zext i32 %491 to i64
  br label %493
493:
  %494 = phi i64 [ %492, %488 ], [ 0, %485 ]
  %495 = icmp eq i64 %494, %123
  br i1 %495, label %496, label %477
496:
  %497 = add nsw i64 %471, 8
  br label %498
498:
  %499 = phi i64 [ 0, %496 ], [ %516, %515 ]
  %500 = shl nsw i64 %499, 2
  %501 = add nsw i64 %497, %500
  %502 = add nsw i64 %500, %119
  %503 = inttoptr i64 %501 to ptr
  %504 = load <8 x i32>, ptr %503, align 4
  %505 = inttoptr i64 %502 to ptr
  %506 = load <8 x i32>, ptr %505, align 4
  %507 = icmp ne <8 x i32> %504, %506
  %508 = bitcast <8 x i1> %507 to i8
  %509 = icmp eq i8 %508, 0
  br i1 %509, label %515, label %510
510:
  %511 = tail call i8 @llvm.cttz.i8(i8 %508, i1 true)
  %512 = zext nneg i8 %511 to i64
  %513 = or disjoint i64 %499, %512
  %514 = icmp slt i64 %513, %127
  br i1 %514, label %477, label %518
515:
  %516 = add nuw nsw i64 %499, 8
  %517 = icmp slt i64 %516, %127
  br i1 %517, label %498, label %518
518:
  %519 = icmp eq i64 %469, 0
  br i1 %519, label %135, label %520
520:
  %521 = phi i64 [ %469, %518 ], [ %390, %389 ]
  %522 = trunc i64 %521 to i32
  br label %74
}
define internal fastcc void @2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = add nsw i64 %2, %1
  %9 = icmp eq i64 %5, 0
  br i1 %9, label %10, label %108
10:
  %11 = icmp slt i64 %4, 1
  br i1 %11, label %12, label %39
12:
  %13 = icmp eq i64 %4, 0
  br i1 %13, label %14, label %18
14:
  %15 = inttoptr i64 %8 to ptr
  store i32 1, ptr %15, align 4
  %16 = add i64 %8, 4
  %17 = inttoptr i64 %16 to ptr
  store i32 14, ptr %17, align 4
  br label %78
18:
  %19 = phi i64 [ 14, %12 ], [ %63, %39 ]
  %20 = inttoptr i64 %3 to ptr
  %21 = load i32, ptr %20, align 4
  %22 = icmp eq i32 %21, 3
  br i1 %22, label %23, label %34
23:
  %24 = shl nsw i64 %4, 2
  %25 = add i64 %3, -4
  %26 = add i64 %25, %24
  %27 = inttoptr i64 %26 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = zext i32 %28 to i64
  %30 = shl nsw i64 %4, 1
  %31 = and i64 %30, 4294967294
  %32 = or disjoint i64 %31, 1
  %33 = icmp eq i64 %32, %29
  br label %34
34:
  %35 = phi i1 [ %33, %23 ], [ false, %18 ]
  %36 = icmp eq i64 %19, 1
  %37 = select i1 %35, i1 %36, i1 false
  %38 = zext i1 %37 to i64
  br label %65
39:
  %40 = phi i64 [ %63, %39 ], [ 14, %10 ]
  %41 = phi i64 [ %42, %39 ], [ 0, %10 ]
  %42 = add nuw nsw i64 %41, 1
  %43 = shl i64 %41, 2
  %44 = add i64 %43, %3
  %45 = inttoptr i64 %44 to ptr
  %46 = load i32, ptr %45, align 4
  %47 = zext i32 %46 to i64
  %48 = and i32 %46, 1
  %49 = icmp ne i32 %48, 0
  %50 = and i64 %47, 255
  %51 = icmp eq i64 %50, 10
  %52 = or i1 %49, %51
  %53 = and i32 %46, 2
  %54 = icmp eq i32 %53, 0
  %55 = select i1 %54, i64 4, i64 255
  %56 = and i64 %55, %47
  %57 = select i1 %52, i64 1, i64 %56
  %58 = icmp eq i64 %57, %40
  %59 = icmp eq i64 %57, 14
  %60 = or i1 %58, %59
  %61 = icmp eq i64 %40, 14
  %62 = select i1 %61, i64 %57, i64 255
  %63 = select i1 %60, i64 %40, i64 %62
  %64 = icmp eq i64 %4, %42
  br i1 %64, label %18, label %39
65:
  %66 = phi i64 [ %114, %108 ], [ %38, %34 ]
  %67 = phi i64 [ %5, %108 ], [ %19, %34 ]
  %68 = shl nsw i64 %4, 1
  %69 = or i64 %66, %68
  %70 = trunc i64 %69 to i32
  %71 = inttoptr i64 %8 to ptr
  store i32 %70, ptr %71, align 4
  %72 = trunc nuw i64 %67 to i32
  %73 = add i64 %8, 4
  %74 = inttoptr i64 %73 to ptr
  store i32 %72, ptr %74, align 4
  %75 = icmp slt i64 %4, 1
  br i1 %75, label %78, label %76
76:
  %77 = add nsw i64 %8, 8
  br label %115
78:
  %79 = add nsw i64 %8, 256
  %80 = inttoptr i64 %79 to ptr
  tail call void @llvm.prefetch.p0(ptr %80, i32 0, i32 3, i32 1)
  %81 = ashr i64 %2, 1
  %82 = lshr i64 %6, 24
  %83 = add i64 %1, 120
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = shl nuw nsw i64 %82, 3
  %87 = add i64 %85, %86
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %1, 96
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = shl nuw nsw i64 %82, 7
  %94 = add nsw i64 %92, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = add nsw i64 %96, 1
  %98 = shl nsw i64 %97, 1
  %99 = add nsw i64 %89, -8
  %100 = shl nuw i64 1, %99
  %101 = icmp sgt i64 %98, %100
  br i1 %101, label %125, label %102
102:
  %103 = add i64 %1, 80
  %104 = inttoptr i64 %103 to ptr
  %105 = or disjoint i64 %86, 2048
  br label %221
106:
  %107 = phi i64 [ %81, %252 ], [ 0, %254 ], [ 0, %258 ]
  store i64 %107, ptr %0, align 8
  ret void
108:
  %109 = shl nuw nsw i64 %5, 1
  %110 = add nsw i64 %109, %1
  %111 = inttoptr i64 %110 to ptr
  %112 = load i32, ptr %111, align 4
  %113 = and i32 %112, 1
  %114 = zext nneg i32 %113 to i64
  br label %65
115:
  %116 = phi i64 [ 0, %76 ], [ %117, %115 ]
  %117 = add nuw nsw i64 %116, 1
  %118 = shl i64 %116, 2
  %119 = add i64 %118, %3
  %120 = inttoptr i64 %119 to ptr
  %121 = load i32, ptr %120, align 4
  %122 = add i64 %77, %118
  %123 = inttoptr i64 %122 to ptr
  store i32 %121, ptr %123, align 4
  %124 = icmp eq i64 %117, %4
  br i1 %124, label %78, label %115
125:
  %126 = shl i64 16, %89
  %127 = add i64 %1, 136
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = icmp sgt i64 %126, %129
  br i1 %130, label %254, label %131
131:
  %132 = add i64 %1, 80
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = or disjoint i64 %86, 2048
  %136 = shl i64 %135, %99
  %137 = add nsw i64 %134, %136
  %138 = icmp eq i64 %99, 63
  %139 = select i1 %138, i64 0, i64 %100
  %140 = icmp sgt i64 %139, 0
  br i1 %140, label %141, label %162
141:
  %142 = add nsw i64 %89, -7
  %143 = shl i64 %135, %142
  %144 = shl nsw i64 -1, %142
  %145 = xor i64 %144, -1
  br label %185
146:
  %147 = load i64, ptr %133, align 8
  %148 = add nsw i64 %147, %143
  %149 = lshr i64 %191, 32
  %150 = and i64 %149, %145
  %151 = shl nuw nsw i64 %150, 3
  %152 = add i64 %148, %151
  %153 = inttoptr i64 %152 to ptr
  %154 = load i64, ptr %153, align 8
  %155 = icmp eq i64 %154, 0
  br i1 %155, label %202, label %193
156:
  %157 = icmp eq i64 %187, %139
  br i1 %157, label %158, label %185
158:
  %159 = load i64, ptr %84, align 8
  %160 = add i64 %159, %86
  %161 = inttoptr i64 %160 to ptr
  br label %162
162:
  %163 = phi ptr [ %161, %158 ], [ %88, %131 ]
  %164 = atomicrmw add ptr %163, i64 1 acq_rel, align 8
  %165 = add nsw i64 %89, 1
  br label %204
166:
  %167 = add i64 %1, 88
  %168 = inttoptr i64 %167 to ptr
  store atomic i64 %219, ptr %168 release, align 8
  %169 = icmp sgt i64 %214, %89
  %170 = icmp sgt i64 %89, 12
  %171 = and i1 %170, %169
  br i1 %171, label %172, label %221
172:
  %173 = load i64, ptr %133, align 8
  %174 = shl i64 2048, %99
  %175 = add nsw i64 %173, %174
  %176 = add i64 %1, 152
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = shl i64 8, %89
  %180 = add i64 %1, 160
  %181 = inttoptr i64 %180 to ptr
  %182 = load i64, ptr %181, align 8
  %183 = inttoptr i64 %178 to ptr
  %184 = tail call i64 %183(i64 %175, i64 %179, i64 %182)
  br label %221
185:
  %186 = phi i64 [ 0, %141 ], [ %187, %156 ]
  %187 = add nuw nsw i64 %186, 1
  %188 = shl i64 %186, 3
  %189 = add i64 %137, %188
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = icmp eq i64 %191, 0
  br i1 %192, label %156, label %146
193:
  %194 = phi i64 [ %196, %193 ], [ %150, %146 ]
  %195 = add nuw nsw i64 %194, 1
  %196 = and i64 %195, %145
  %197 = shl i64 %196, 3
  %198 = add i64 %197, %148
  %199 = inttoptr i64 %198 to ptr
  %200 = load i64, ptr %199, align 8
  %201 = icmp eq i64 %200, 0
  br i1 %201, label %202, label %193
202:
  %203 = phi ptr [ %153, %146 ], [ %199, %193 ]
  store atomic i64 %191, ptr %203 release, align 8
  br label %156
204:
  %205 = phi i64 [ %165, %162 ], [ %219, %204 ]
  %206 = phi i64 [ %165, %162 ], [ %214, %204 ]
  %207 = phi i64 [ 0, %162 ], [ %208, %204 ]
  %208 = add nuw nsw i64 %207, 1
  %209 = shl i64 %207, 3
  %210 = load i64, ptr %84, align 8
  %211 = add i64 %210, %209
  %212 = inttoptr i64 %211 to ptr
  %213 = load atomic i64, ptr %212 acquire, align 8
  %214 = tail call i64 @llvm.smin.i64(i64 %213, i64 %206)
  %215 = load i64, ptr %84, align 8
  %216 = add i64 %215, %209
  %217 = inttoptr i64 %216 to ptr
  %218 = load atomic i64, ptr %217 acquire, align 8
  %219 = tail call i64 @llvm.smax.i64(i64 %218, i64 %205)
  %220 = icmp eq i64 %208, 256
  br i1 %220, label %166, label %204
221:
  %222 = phi i64 [ %105, %102 ], [ %135, %166 ], [ %135, %172 ]
  %223 = phi ptr [ %104, %102 ], [ %133, %166 ], [ %133, %172 ]
  %224 = phi i64 [ %89, %102 ], [ %165, %166 ], [ %165, %172 ]
  %225 = load i64, ptr %91, align 8
  %226 = add nsw i64 %225, %93
  %227 = inttoptr i64 %226 to ptr
  store i64 %97, ptr %227, align 8
  %228 = load i64, ptr %223, align 8
  %229 = add nsw i64 %224, -8
  %230 = shl i64 %222, %229
  %231 = add nsw i64 %228, %230
  %232 = shl nuw i64 %6, 32
  %233 = or i64 %232, %81
  %234 = shl nsw i64 -1, %229
  %235 = xor i64 %234, -1
  %236 = lshr i64 %233, 32
  %237 = and i64 %236, %235
  %238 = shl nuw nsw i64 %237, 3
  %239 = add i64 %231, %238
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = icmp eq i64 %241, 0
  br i1 %242, label %252, label %243
243:
  %244 = phi i64 [ %246, %243 ], [ %237, %221 ]
  %245 = add nuw nsw i64 %244, 1
  %246 = and i64 %245, %235
  %247 = shl i64 %246, 3
  %248 = add i64 %247, %231
  %249 = inttoptr i64 %248 to ptr
  %250 = load i64, ptr %249, align 8
  %251 = icmp eq i64 %250, 0
  br i1 %251, label %252, label %243
252:
  %253 = phi ptr [ %240, %221 ], [ %249, %243 ]
  store atomic i64 %233, ptr %253 release, align 8
  br label %106
254:
  %255 = icmp sgt i64 %4, -2
  br i1 %255, label %256, label %106
256:
  %257 = add nsw i64 %4, 2
  br label %258
258:
  %259 = phi i64 [ %261, %258 ], [ %257, %256 ]
  %260 = phi i64 [ %262, %258 ], [ 0, %256 ]
  %261 = add nsw i64 %259, -1
  %262 = add nuw nsw i64 %260, 1
  %263 = shl i64 %260, 2
  %264 = add i64 %263, %8
  %265 = inttoptr i64 %264 to ptr
  store i32 0, ptr %265, align 4
  %266 = icmp samesign ugt i64 %259, 1
  br i1 %266, label %258, label %106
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
  %28 = add i64 %27, 336
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = sub nsw i64 %5, %30
  %32 = shl nsw i64 %31, 1
  %33 = load i64, ptr %15, align 8
  %34 = icmp slt i64 %4, 1
  br i1 %34, label %170, label %35
35:
  %36 = ptrtoint ptr %3 to i64
  %37 = shl nsw i64 %5, 3
  %38 = shl nsw i64 %30, 3
  %39 = icmp slt i64 %31, 1
  %40 = icmp ne i64 %6, 0
  %41 = icmp ne i64 %30, 0
  %42 = select i1 %40, i1 %41, i1 false
  %43 = add i64 %0, 184
  %44 = inttoptr i64 %43 to ptr
  %45 = add i64 %0, 56
  %46 = inttoptr i64 %45 to ptr
  %47 = add i64 %0, 64
  %48 = inttoptr i64 %47 to ptr
  %49 = add i64 %0, 88
  %50 = inttoptr i64 %49 to ptr
  br label %160
51:
  %52 = add nsw i64 %165, %38
  br i1 %39, label %169, label %53
53:
  %54 = phi i64 [ %57, %53 ], [ 0, %51 ]
  %55 = phi i64 [ %56, %53 ], [ %31, %51 ]
  %56 = add nsw i64 %55, -1
  %57 = add i64 %54, 8
  %58 = add nsw i64 %52, %54
  %59 = add nsw i64 %54, %33
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 1
  %62 = inttoptr i64 %58 to ptr
  store i64 %61, ptr %62, align 1
  %63 = icmp samesign ugt i64 %55, 1
  br i1 %63, label %53, label %169
64:
  %65 = load i64, ptr %19, align 8
  %66 = add i64 %65, 336
  %67 = inttoptr i64 %66 to ptr
  %68 = load i64, ptr %67, align 8
  %69 = shl i64 %68, 3
  %70 = load i64, ptr %15, align 8
  %71 = add i64 %69, %165
  %72 = add i64 %65, 368
  %73 = inttoptr i64 %72 to ptr
  %74 = load i64, ptr %73, align 8
  %75 = icmp eq i64 %74, 0
  br i1 %75, label %146, label %76
76:
  %77 = add i64 %65, 352
  %78 = inttoptr i64 %77 to ptr
  %79 = add i64 %65, 360
  %80 = inttoptr i64 %79 to ptr
  %81 = add i64 %65, 312
  %82 = inttoptr i64 %81 to ptr
  %83 = add i64 %65, 328
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = add i64 %85, %68
  %87 = shl i64 %86, 3
  %88 = load i64, ptr %82, align 8
  %89 = load i64, ptr %80, align 8
  %90 = or i64 %89, %88
  %91 = load i64, ptr %78, align 8
  %92 = inttoptr i64 %91 to ptr
  %93 = tail call i64 %92(i64 %0, i64 %71, i64 %87, i64 1, i64 %90)
  %94 = load i64, ptr %19, align 8
  %95 = add i64 %94, 336
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = shl i64 %97, 3
  br label %146
99:
  %100 = add i64 %148, 432
  %101 = inttoptr i64 %100 to ptr
  %102 = load i64, ptr %101, align 8
  %103 = icmp slt i64 %102, 1
  br i1 %103, label %157, label %121
104:
  %105 = load i64, ptr %44, align 8
  store i64 %149, ptr %46, align 8
  store i64 %105, ptr %48, align 8
  %106 = load i64, ptr %15, align 8
  %107 = add i64 %148, 312
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = load i64, ptr %50, align 8
  %111 = inttoptr i64 %110 to ptr
  %112 = tail call i64 %111(i64 %0, i64 %109)
  %113 = load i64, ptr %10, align 8
  %114 = icmp eq i64 %113, 0
  br i1 %114, label %115, label %157
115:
  %116 = load i64, ptr %15, align 8
  %117 = sub nsw i64 %116, %106
  %118 = freeze i64 %117
  %119 = ashr i64 %118, 2
  %120 = icmp slt i64 %119, 1
  br i1 %120, label %157, label %136
121:
  %122 = phi i64 [ %123, %121 ], [ 0, %99 ]
  %123 = add nuw nsw i64 %122, 1
  %124 = shl i64 %122, 3
  %125 = add i64 %124, %155
  %126 = inttoptr i64 %125 to ptr
  %127 = load i64, ptr %126, align 8
  %128 = shl i64 %127, 2
  %129 = add i64 %128, %149
  %130 = inttoptr i64 %129 to ptr
  %131 = load i32, ptr %130, align 4
  %132 = shl i64 %122, 2
  %133 = add i64 %132, %165
  %134 = inttoptr i64 %133 to ptr
  store i32 %131, ptr %134, align 4
  %135 = icmp eq i64 %102, %123
  br i1 %135, label %157, label %121
136:
  %137 = phi i64 [ %138, %136 ], [ 0, %115 ]
  %138 = add nuw nsw i64 %137, 1
  %139 = shl i64 %137, 2
  %140 = add i64 %139, %106
  %141 = inttoptr i64 %140 to ptr
  %142 = load i32, ptr %141, align 4
  %143 = add i64 %139, %165
  %144 = inttoptr i64 %143 to ptr
  store i32 %142, ptr %144, align 4
  %145 = icmp eq i64 %138, %119
  br i1 %145, label %157, label %136
146:
  %147 = phi i64 [ %98, %76 ], [ %69, %64 ]
  %148 = phi i64 [ %94, %76 ], [ %65, %64 ]
  %149 = phi i64 [ %93, %76 ], [ %71, %64 ]
  %150 = add i64 %165, -8
  %151 = add i64 %150, %147
  %152 = inttoptr i64 %151 to ptr
  store i64 0, ptr %152, align 8
  %153 = add i64 %148, 424
  %154 = inttoptr i64 %153 to ptr
  %155 = load i64, ptr %154, align 8
  %156 = icmp eq i64 %155, 0
  br i1 %156, label %104, label %99
157:
  store i64 %70, ptr %15, align 8
  br label %158
158:
  %159 = icmp eq i64 %163, %4
  br i1 %159, label %170, label %160
160:
  %161 = phi i64 [ %2, %35 ], [ %166, %158 ]
  %162 = phi i64 [ 0, %35 ], [ %163, %158 ]
  %163 = add nuw nsw i64 %162, 1
  %164 = mul nsw i64 %37, %162
  %165 = add nsw i64 %164, %36
  store i64 0, ptr %8, align 8
  call fastcc void @1(ptr %8, i64 %0, i64 %1, i64 %161, i64 %32)
  %166 = load i64, ptr %8, align 8
  store i64 %33, ptr %15, align 8
  %167 = load i64, ptr %10, align 8
  %168 = icmp eq i64 %167, 0
  br i1 %168, label %51, label %170
169:
  br i1 %42, label %64, label %158
170:
  %171 = load i64, ptr %10, align 8
  ret i64 %171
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
  %25 = add i64 %23, 336
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = tail call i64 @llvm.smax.i64(i64 %2, i64 0)
  %29 = add i64 %0, 184
  %30 = inttoptr i64 %29 to ptr
  %31 = add i64 %0, 56
  %32 = inttoptr i64 %31 to ptr
  %33 = add i64 %0, 64
  %34 = inttoptr i64 %33 to ptr
  %35 = add i64 %23, 272
  %36 = inttoptr i64 %35 to ptr
  %37 = add i64 %0, 88
  %38 = inttoptr i64 %37 to ptr
  br label %39
39:
  %40 = phi i64 [ 0, %4 ], [ %43, %51 ]
  %41 = icmp eq i64 %40, %28
  br i1 %41, label %66, label %42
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
  br i1 %53, label %39, label %66
54:
  %55 = load i64, ptr %38, align 8
  %56 = inttoptr i64 %55 to ptr
  %57 = tail call i64 %56(i64 %0, i64 %49)
  %58 = and i64 %57, -257
  %59 = icmp eq i64 %58, 2
  br i1 %59, label %64, label %60
60:
  %61 = load i64, ptr %6, align 8
  %62 = icmp eq i64 %61, 8
  br i1 %62, label %64, label %63
63:
  store i64 2, ptr %6, align 8
  br label %64
64:
  %65 = icmp eq i64 %57, 258
  br i1 %65, label %51, label %66
66:
  %67 = phi i64 [ %40, %51 ], [ %40, %64 ], [ -1, %39 ]
  ret i64 %67
}
declare i64 @llvm.smin.i64(i64, i64)
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
